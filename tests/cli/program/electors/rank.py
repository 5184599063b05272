"""The highest living node leads: rank.py ID [KEY=VALUE ...], with the IDs 1 to 3.

`notice` is a line for the leader's silence. With `bug=stuck`, nobody ever replaces a leader.
"""
import select, socket, sys, time

me, opt = int(sys.argv[1]), dict(a.split("=", 1) for a in sys.argv[2:])
sock = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
sock.bind(("127.0.0.1", 7000 + me))
wait = 1.5 + 0.5 * (3 - me)
leader, due = 0, time.monotonic() + wait
while True:
    if select.select([sock], [], [], max(0, due - time.monotonic()))[0]:
        sender = int(sock.recv(9))
        if sender > me and sender >= leader:
            if sender != leader:
                print("now following node", sender)
            leader, due = sender, time.monotonic() + 1
    elif leader not in (0, me):
        print(opt.get("notice", "timeout"))
        leader, due = 0, time.monotonic() + (1e6 if opt.get("bug") == "stuck" else wait)
    else:
        if leader == 0:
            print("I am the leader")
        leader, due = me, time.monotonic() + 0.3
        for n in {1, 2, 3} - {me}:
            sock.sendto(str(me).encode(), ("127.0.0.1", 7000 + n))
