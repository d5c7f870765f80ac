# The manual's site. build.sh runs MkDocs, and hooks.py takes the navigation from docs/README.md.
site_name: gokafka
docs_dir: ../../../docs
hooks: [hooks.py]
extra_css: [assets/tables.css]

theme:
  name: material
  font: false # the theme's fonts would come from another host
  palette: {primary: blue grey}
  features: [content.code.copy, navigation.footer, navigation.sections, navigation.tabs, search.highlight]

plugins:
  - search
  - offline

extra:
  # Without this copy, the plugin "offline" would load the library from another host.
  polyfills: [assets/iframe-worker.js]

markdown_extensions:
  - sane_lists
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      # The same anchors as on GitHub.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}

# With --strict, each warning fails the build.
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
