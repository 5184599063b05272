# Looks for new failures once a week, and blocks nothing. Like ci.yml, it has not run on a hosted service yet.
name: explore
on:
  schedule: [{cron: '17 3 * * 1'}]
  workflow_dispatch:
permissions: {contents: read}
env: # in a container, the checkout belongs to another user
  GIT_CONFIG_COUNT: 1
  GIT_CONFIG_KEY_0: safe.directory
  GIT_CONFIG_VALUE_0: '*'
jobs:
  explore:
    runs-on: ubuntu-latest
    container:
      image: buildpack-deps:bookworm-scm
      options: --privileged # the drills need namespaces and mounts
    steps:
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3
        with: {init-shell: none}
      - run: ./bootstrap explore 240
      - name: Show the failures
        run: |
          for log in build-explore/*.log; do
            [ -e "$log" ] || exit 0
            tail -v -n 100 "$log"
          done
          exit 1
