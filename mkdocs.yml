# The settings of the site. Build it with scripts/manual, which first collects the pages in docs_dir.
site_name: libpatroni
docs_dir: build/manual-pages
site_dir: build/manual
strict: true
# A page may link to a file such as .clang-tidy. The packages of npm have READMEs.
exclude_docs: |
  !.*
  /assets/**/*.md

hooks:
  - scripts/lib/site/hooks.py

# The hooks insert the sections of docs/README.md after that page.
nav:
  - Overview: README.md
  - Index: docs/README.md
  - API references:
      - C++: api/index.html
      - Python: bindings/python/REFERENCE.md
      - Go: bindings/go/REFERENCE.md

validation:
  nav:
    omitted_files: ignore # such as the pages of source files
  links:
    absolute_links: warn
    anchors: warn
    unrecognized_links: warn

theme:
  name: material
  font: false # They would come from another host.
  features:
    - content.code.copy
    - search.highlight
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
    - media: "(prefers-color-scheme: dark)"
      scheme: slate

extra:
  generator: false
  polyfills:
    - assets/iframe-worker/shim/index.js # for the search without a web server
    - assets/search.js

extra_css:
  - assets/style.css

plugins:
  - offline
  - search:
      # Also splits at the characters around names in code, but not at underscores.
      separator: '[\s\-,:;!?=\[\]()"`/]+|\.(?!\d)'

markdown_extensions:
  - tables
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences:
        - name: mermaid
          class: mermaid
          format: !!python/name:pymdownx.superfences.fence_code_format
  - toc:
      permalink: true
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}} # GitHub's anchors
