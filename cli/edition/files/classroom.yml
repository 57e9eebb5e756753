# Judges each push and says how many points the tests give. That is feedback, not a grade: whoever can push can change this file, too.
name: Points
on: [push, workflow_dispatch]
permissions:
  contents: read
jobs:
  tests:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: npm run lab
      - name: Points
        run: |
          npm run --silent lab -- --json > "$RUNNER_TEMP/lab.json"
          points=$(jq -r '"\([.labs[].points] | add) of \([.labs[].maxPoints] | add)"' "$RUNNER_TEMP/lab.json")
          echo "::notice title=Points::$points"
