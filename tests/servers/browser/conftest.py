from browser.pages import pages

__all__ = ["pages"]
