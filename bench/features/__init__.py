"""The inputs, the rows and the method of bench/compare.py."""
