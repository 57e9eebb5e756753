# Judges each push and says how many points the tests give. That is feedback, not a grade: whoever can push can change this file, too.
# The names of the workflow, the job and the two notices are those of GitHub's autograding format.
name: Autograding Tests
on: [push, workflow_dispatch]
permissions:
  contents: read
jobs:
  run-autograding-tests:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - run: npm run lab
      - name: Points
        run: |
          npm run --silent lab -- --json > "$RUNNER_TEMP/lab.json"
          report=$(jq -c '{totalPoints: [.labs[].points] | add, maxPoints: [.labs[].maxPoints] | add}' "$RUNNER_TEMP/lab.json")
          echo "::notice title=Autograding complete::Points $(jq -r '"\(.totalPoints)/\(.maxPoints)"' <<< "$report")"
          echo "::notice title=Autograding report::$report"
