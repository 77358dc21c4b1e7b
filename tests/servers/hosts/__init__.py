"""A Patroni cluster on four hosts of its own. See README.md."""
