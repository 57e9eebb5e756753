# Runs each part of `.ci/run` as a job, for each pull request. Each night, and if started by hand, it runs all tests,
# with every sweep whole. The part `course` then takes hours, so four jobs share it. The site does not wait for this
# workflow.
#
# The tests want root and Debian's packages: on Ubuntu, chromium is a snap, and there is no firefox-esr. So they run in
# a Debian container, in which `npm test` starts a Docker engine of its own. The key `container` of a job cannot do
# this, because it hands the runner's engine to the container, and that engine would not find the container's files.
name: All tests
on:
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
# A new commit in a pull request ends the run for the previous one.
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  tests:
    # As in push.yml: not in a learner's own repository.
    if: github.event.repository.has_pages || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        # The arguments of .ci/run.
        run: >-
          ${{ fromJSON(github.event_name == 'pull_request'
          && '["course", "components", "commands", "cluster", "checker", "lessons", "incidents", "site", "windows"]'
          || '["course --all --share 1/4", "course --all --share 2/4", "course --all --share 3/4",
          "course --all --share 4/4", "components --all", "commands --all", "cluster --all", "checker --all",
          "lessons --all", "incidents --all", "site --all", "windows"]') }}
    name: ${{ matrix.run }}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v6
        with:
          # The solutions of earlier releases come from the history.
          fetch-depth: 0
          persist-credentials: false
      # The runner's own kubectl has another version than the recordings.
      - id: kubectl
        uses: azure/setup-kubectl@v5
        with:
          version: v1.32.4
      # The part windows takes Node from conda-forge.
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: ${{ runner.temp }}/bin/micromamba
      - name: Allow the user namespaces of the checker's sandbox
        run: sudo sysctl --write kernel.apparmor_restrict_unprivileged_userns=0
      # The checkout is copied, because git refuses a folder of another user. The engines get volumes, because an
      # overlay file system cannot lie on another one.
      - name: Run the tests
        env:
          KUBECTL: ${{ steps.kubectl.outputs.kubectl-path }}
          ARGUMENTS: ${{ matrix.run }}
        run: >-
          docker run --rm --init --privileged
          --volume /var/lib/docker --volume /var/lib/containerd --volume /tmp
          --volume "$GITHUB_WORKSPACE:/checkout:ro" --volume "$KUBECTL:/usr/local/bin/kubectl:ro"
          --volume "$RUNNER_TEMP/bin/micromamba:/usr/local/bin/micromamba:ro"
          node:26-bookworm bash -c "cp -r /checkout /kit && /kit/.ci/run $ARGUMENTS"
  # Its result can change without a commit, so pull requests do not run it.
  newest:
    if: >-
      github.event_name == 'workflow_dispatch' ||
      (github.event_name == 'schedule' && github.event.repository.has_pages)
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
      - run: .ci/newest
