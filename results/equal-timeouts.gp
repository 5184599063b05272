# The picture of make-equal-timeouts, from points.csv: a row for each metric, and a column for each series.
set terminal svg size 830,770 font 'sans-serif,13' background 'white'
set datafile separator comma
array series = ['nodes', 'datagram', 'tcp']
array titles = ['No loss, TCP', 'Five nodes, datagrams', 'Five nodes, TCP']
array metrics = ['downtime.total', 'effective_split_brain_time', 'leader_changes', 'messages_per_second']
array labels = ['downtime (s)', 'split brain (s)', 'leader changes', 'messages per second']
set multiplot layout 4,3 margins 0.09,0.98,0.09,0.88 spacing 0.06,0.03 \
    title "Raft, Bully and the lease at equal timeouts of 5 s, without fencing\nIn ten minutes, the leader is down for 40 s, and later isolated for 50 s"
do for [row = 1:4] {
    set autoscale
    unset logscale
    set format x (row < 4 ? '' : '%g')
    stats sprintf('< grep ,%s, points.csv', metrics[row]) using 5 nooutput
    if (row == 2 || row == 4) {
        set yrange [-0.06 * STATS_max:1.12 * STATS_max]
        set ytics 20
    } else {
        set yrange [STATS_min / 2:1.4 * STATS_max]
        set logscale y
        set ytics (1, 3, 10, 30, 100, 300)
    }
    do for [column = 1:3] {
        set title (row == 1 ? titles[column] : '') offset 0,-0.5
        set ylabel (column == 1 ? labels[row] : '')
        set xlabel (row < 4 ? '' : column == 1 ? 'nodes' : 'loss (%)')
        if (column == 1) { set xrange [2:26]; set xtics (3, 5, 9, 15, 25) } else { set xrange [-1:21]; set xtics 5 }
        if (row == 1 && column == 1) { set key inside top left vertical maxcols 1 height 0 } else { unset key }
        plot for [i = 1:3] sprintf('< grep "^%s,%s,.*,%s," points.csv', series[column], word('raft bully lease', i), metrics[row]) \
            using 3:5 with linespoints linetype i pointsize 0.7 title word('Raft Bully lease', i)
    }
}
unset multiplot
