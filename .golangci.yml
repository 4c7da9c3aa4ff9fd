# `make lint` pins the version and limits the report to lines written since the release.
version: "2"
linters:
  default: standard
  enable:
    - lll
  settings:
    lll:
      line-length: 140
    errcheck:
      # These print to the terminal, to memory, or to a buffered writer whose Flush reports the error.
      exclude-functions:
        - fmt.Fprint
        - fmt.Fprintf
        - fmt.Fprintln
  exclusions:
    # These lines are older than the first release. Git takes their files for new ones, because they have both moved and changed much.
    rules:
      - path: cmd/dev/proof/defect.go
        source: head, change, found :=
      - path: scenarios/sweep/compare_report.go
        linters: [lll]
issues:
  max-issues-per-linter: 0
  max-same-issues: 0
