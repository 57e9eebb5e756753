# Edits of the proxy's checkpoints. kit/course/lessons/README.md describes the format.
dnat:
  - wrong: keeps the port of the Service
    edits: [["10.244.1.2:8080", "10.244.1.2"]]
    fails: at 10.244.1.2:80\.
  - right: names the address as a range
    edits: [["-d 10.96.0.10", "-d 10.96.0.10/32"]]
