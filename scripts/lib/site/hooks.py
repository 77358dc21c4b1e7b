"""Makes a site of pages that are written for the repository. MkDocs calls the functions on_*."""

import pathlib
import posixpath
import re

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page
from mkdocs.utils import get_relative_url
from pygments.lexers import find_lexer_class_for_filename

INDEX = "docs/README.md"
NOT_FROM_REPOSITORY = ("api/", "assets/")  # scripts/manual adds them
PICTURES = (".png", ".svg")
MERMAID = "assets/@mermaid-js/tiny/dist/mermaid.tiny.js"
LINK_TARGET = re.compile(r"(?<=\]\()[^)\s#:]+(?=[)#])")
FOR_CONTRIBUTORS = ("CONTRIBUTING.md", "bench/", "conformance/", "docs/contributors/", "src/", "tests/")
LONG_LISTS = ("CHANGELOG.md", "REFERENCE.md")  # They have almost every word.
NOT_SEARCHED = "---\nsearch: {exclude: true}\n---\n"

Navigation = list["str | dict[str, str | Navigation]"]


def resolve(page: str, target: str) -> str:
    return posixpath.normpath(posixpath.join(posixpath.dirname(page), target))


def pages_in(navigation: Navigation) -> set[str]:
    pages: set[str] = set()
    for entry in navigation:
        for content in entry.values() if isinstance(entry, dict) else [entry]:
            pages |= {content} if isinstance(content, str) else pages_in(content)
    return pages


def navigation_of(text: str, listed: set[str], level: int = 2) -> Navigation:
    """Returns a section for each heading of the index, with the pages that it links to. Adds these to `listed`, so each appears once."""
    introduction, *sections = re.split(rf"^#{{{level}}} ", text, flags=re.MULTILINE)
    navigation: Navigation = []
    for target in LINK_TARGET.findall(introduction):
        page = resolve(INDEX, target)
        if page.endswith(".md") and page not in listed:
            listed.add(page)
            navigation.append(page)
    for section in sections:
        title, _, body = section.partition("\n")
        if entries := navigation_of(body, listed, level + 1):
            navigation.append({title.replace("`", ""): entries})
    return navigation


def source_page(path: pathlib.Path, name: str) -> str:
    lexer = find_lexer_class_for_filename(path.name)
    language = lexer.aliases[0] if lexer else "text"
    fence = "`" * 8  # longer than any in the file
    return f"{NOT_SEARCHED}# `{name}`\n\n{fence}{language}\n{path.read_text(encoding='utf-8').rstrip()}\n{fence}\n"


def directory_page(path: pathlib.Path, name: str) -> str:
    links = [f"- [`{entry.name}`]({entry.name})\n" for entry in sorted(path.iterdir()) if entry.is_file()]
    return f"{NOT_SEARCHED}# `{name}/`\n\n{''.join(links)}"


def search_weight(page: str) -> float:
    if page.startswith(FOR_CONTRIBUTORS):
        return 0.1
    return 0.4 if page.endswith(LONG_LISTS) else 1


def on_config(config: MkDocsConfig) -> None:
    navigation = config["nav"]
    index = pathlib.Path(config.docs_dir, INDEX).read_text(encoding="utf-8")
    after_index = [pages_in([entry]) for entry in navigation].index({INDEX}) + 1
    navigation[after_index:after_index] = navigation_of(index, pages_in(navigation))


def on_files(files: Files, config: MkDocsConfig) -> None:
    """Adds a page for each source file, which a browser would only download, and for each directory without a README."""
    root = pathlib.Path(config.docs_dir)
    for path in sorted(root.rglob("*")):
        name = path.relative_to(root).as_posix()
        if f"{name}/".startswith(NOT_FROM_REPOSITORY) or name.endswith((".md", *PICTURES)):
            continue
        if path.is_file():
            files.append(File.generated(config, f"{name}.md", content=source_page(path, name)))
        elif not (path / "README.md").exists():
            files.append(File.generated(config, f"{name}/README.md", content=directory_page(path, name)))


def on_page_markdown(markdown: str, page: Page, files: Files, **_: object) -> str:
    """Points the links to source files and directories to their pages, and ranks the page for the search."""
    def page_for(link: re.Match[str]) -> str:
        for target in (f"{link[0]}.md", posixpath.join(link[0], "README.md")):
            if resolve(page.file.src_uri, target) in files.src_uris:
                return target
        return link[0]

    page.meta.setdefault("search", {"boost": search_weight(page.file.src_uri)})
    return LINK_TARGET.sub(page_for, markdown)


def on_page_content(html: str, page: Page, **_: object) -> str:
    """Loads our copy of Mermaid where a page has a diagram. The theme would load it from another host."""
    if '<pre class="mermaid">' not in html:
        return html
    return f'{html}\n<script src="{get_relative_url(MERMAID, page.url)}"></script>'
