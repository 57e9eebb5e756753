# The order of the puzzles, easiest first. Each entry names a file in this folder. The first is also on the front page.
easy: ['6.2', probes, '5.4', releases, '3.3', autoscaling, '2.1', drains, '5.5', jobs]
medium: ['3.7', '6.6', '4.6', '4.2', '3.2', '1.1']
hard: ['5.2', '1.2', '1.3', '6.3']
