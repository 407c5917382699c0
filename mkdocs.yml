# The manual as a site. `make site` writes it to build/site/.
site_name: ha-report
site_description: Find out what is down in a Pacemaker cluster, why, and what to do
site_url: !ENV SITE_URL
repo_url: !ENV REPOSITORY_URL
edit_uri: ""
site_dir: build/site
use_directory_urls: false

strict: true
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

hooks: [tools/site_pages.py]
plugins: [search]
markdown_extensions:
  - toc: { permalink: true, toc_depth: 3 }

theme:
  name: readthedocs
  highlightjs: false # it would be loaded from another site
extra_css: [site.css]

nav:
  - Overview: index.md
  - install.md
  - changelog.md
  - 日本語: ja.md
  - Jobs:
      - status.md
      - will-not-start.md
      - incidents.md
      - sharing.md
      - prepare.md
  - Reports:
      - reading.md
      - how-to-read.md
      - page.md
      - replication.md
      - sap.md
      - accuracy.md
  - Going further:
      - monitoring.md
      - knowledge.md
      - python.md
      - fleet.md
      - assistant.md
      - Coming from hb_report: coming-from-hb_report.md
  - Reference:
      - Overview: reference/README.md
      - Commands:
          - Options and exit statuses: reference/commands.md
          - reference/status.md
          - reference/bundle.md
          - reference/destinations.md
          - reference/logins.md
          - reference/lines.md
          - reference/sharing.md
          - reference/masking.md
          - reference/audit.md
          - reference/watch.md
          - reference/recorder.md
          - reference/fleet.md
      - How ha-report reaches its answer:
          - reference/history.md
          - reference/incidents.md
          - reference/labels.md
          - reference/investigation.md
          - reference/causes.md
          - reference/addresses.md
          - reference/firewalls.md
          - reference/membership.md
          - reference/unnoticed.md
          - reference/client-path.md
          - reference/plans.md
          - reference/undo.md
          - reference/replication.md
      - What ha-report knows:
          - reference/checks.md
          - reference/symptoms.md
          - reference/symptom-keys.md
      - Formats:
          - reference/input.md
          - reference/bundle-files.md
          - reference/monitoring.md
          - reference/python.md
          - reference/facts.md
          - reference/records.md
          - reference/fleet-tables.md
      - The program:
          - security.md
          - reference/downloads.md
          - reference/performance.md
  - Development:
      - contributing.md
      - architecture.md
      - development.md
      - dev/code.md
      - dev/files.md
      - dev/design.md
      - dev/choosing-causes.md
      - dev/settings.md
      - dev/segments.md
      - Tests and measurements:
          - dev/tests.md
          - dev/labs.md
          - dev/cures.md
          - dev/scenarios.md
          - dev/measurements.md
          - dev/census.md
          - dev/benchmarks.md
          - dev/aged.md
