"""Builds networks of hosts, switches and routers from Linux network namespaces:

    isolate()
    internet = Switch("203.0.113.0/24")
    server = Host(internet, delay=0.025, loss=0.01)
    laptop = Host(Router(internet).lan)
    with laptop.entered():
        ...                                # new sockets and processes belong to the laptop

The namespaces have no names, and all processes run in a PID namespace.  So tests cannot disturb each other, and
the kernel removes everything when a test ends or is killed."""
import contextlib
import ctypes
import fcntl
import ipaddress
import itertools
import json
import os
import pathlib
import signal
import struct
import subprocess
import sys
import time

CLONE_NEWNS, CLONE_NEWUSER, CLONE_NEWPID, CLONE_NEWNET = 0x20000, 0x10000000, 0x20000000, 0x40000000
PR_SET_PDEATHSIG = 1
TUNSETIFF, IFF_TAP, IFF_NO_PI = 0x400454CA, 0x2, 0x1000
LIBC = ctypes.CDLL(None, use_errno=True)
NUMBERS = itertools.count(1)  # for the names of devices


def call_libc(name, *arguments):
    if getattr(LIBC, name)(*arguments) != 0:
        raise OSError(ctypes.get_errno(), f"{name}: {os.strerror(ctypes.get_errno())}")


def run(command, stdin=""):
    """Runs a command, whose arguments contain no spaces, and returns its output."""
    result = subprocess.run(command.split(), input=stdin, capture_output=True, text=True)
    if result.returncode != 0:
        raise OSError(f"{command}: {result.stderr.strip()}")
    return result.stdout


@contextlib.contextmanager
def skip_without(feature):
    """Ends the test with the exit code for skipped tests if the block fails."""
    try:
        yield
    except OSError as error:
        print(f"Skipped, because this machine does not allow {feature}: {error}")
        sys.exit(77)


def become_root():
    """Moves a program that does not run as root into a new user namespace."""
    user, group = os.geteuid(), os.getegid()
    if user != 0:
        call_libc("unshare", CLONE_NEWUSER)
        for name, text in ("setgroups", "deny"), ("uid_map", f"0 {user} 1"), ("gid_map", f"0 {group} 1"):
            pathlib.Path("/proc/self", name).write_text(text)


def isolate_mounts():
    """Hides the later mounts of this program from all others.  Call it before any thread is started."""
    with skip_without("mount namespaces"):
        become_root()
        call_libc("unshare", CLONE_NEWNS)
        run("mount --make-rprivate /")


def isolate():
    """Continues the program as the first process of new namespaces.  Call it before any thread is started."""
    os.environ["PATH"] += ":/usr/sbin:/sbin"
    with skip_without("network namespaces"):
        become_root()
        call_libc("unshare", CLONE_NEWNET | CLONE_NEWPID)
        if child := os.fork():
            sys.exit(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]))
        call_libc("prctl", PR_SET_PDEATHSIG, signal.SIGKILL)
        isolate_mounts()
        run("mount -t proc proc /proc")
        run("ip link set lo up")
    with skip_without("bridges, veth, nftables with NAT, or tbf"):
        Router(Switch("192.0.2.0/24")).line.limit("1mbit")


def open_current_namespace():
    return open("/proc/thread-self/ns/net", "rb")


def create_tap(name):
    """Returns a file that reads and writes the Ethernet frames of a new device."""
    with skip_without("tap devices"):
        tap = open("/dev/net/tun", "r+b", buffering=0)
        fcntl.ioctl(tap, TUNSETIFF, struct.pack("16sH22x", name.encode(), IFF_TAP | IFF_NO_PI))
    return tap


class Switch:
    """An Ethernet with an IPv4 or IPv6 subnet."""

    def __init__(self, subnet):
        self.device = f"switch{next(NUMBERS)}"
        self.subnet = ipaddress.ip_network(subnet)
        self.free_addresses = self.subnet.hosts()
        self.gateway = None
        if self.subnet.version == 6:
            with skip_without("IPv6"):
                run("ip address replace ::1/128 dev lo")
        run(f"ip link add {self.device} up type bridge mcast_snooping 0")


class Line:
    """Connects a host with a switch.  `delay` (seconds) and `loss` (0 to 1) apply to each direction."""

    def __init__(self, host, switch, delay=0, loss=0):
        number = next(NUMBERS)
        self.host, self.switch = host, switch
        self.device, self.port = f"eth{number}", f"port{number}"  # the ends at the host and at the switch
        if delay or loss:
            self._start_relay(delay, loss)
        else:
            namespace = f"/proc/{os.getpid()}/fd/{host.namespace.fileno()}"
            run(f"ip link add {self.port} type veth peer name {self.device} netns {namespace}")
        self.restore()
        host.run(f"ip link set {self.device} up")
        # The kernel sets the state up to a second later, and libtorrent does not listen on the device before that.
        while self._describe()["operstate"] not in ("UP", "UNKNOWN"):
            time.sleep(0.05)
        self.change_address()

    def _start_relay(self, delay, loss):
        with create_tap(self.port) as outer, self.host.entered(), create_tap(self.device) as inner:
            ends = outer.fileno(), inner.fileno()
            script = pathlib.Path(__file__).with_name("relay.py")
            self.relay = subprocess.Popen([sys.executable, script, *map(str, (*ends, delay, loss))], pass_fds=ends)

    def _describe(self):
        return json.loads(self.host.run(f"ip -json -stats link show {self.device}"))[0]

    def change_address(self):
        """Gives the host an address that no host had before."""
        subnet = self.switch.subnet
        self.address = str(next(self.switch.free_addresses))
        flags = "nodad" if subnet.version == 6 else ""
        self.host.run(f"ip address flush dev {self.device} scope global")
        self.host.run(f"ip address add {self.address}/{subnet.prefixlen} dev {self.device} {flags}")
        if self.switch.gateway:
            self.host.run(f"ip route replace default via {self.switch.gateway}")

    def drop(self):
        """Loses all packets until `restore` is called.  The device of the host stays up."""
        run(f"ip link set {self.port} nomaster")

    def restore(self):
        run(f"ip link set {self.port} up master {self.switch.device}")

    def limit(self, rate):
        """Limits the traffic to the host to a rate such as "1mbit"."""
        run(f"tc qdisc replace dev {self.port} root tbf rate {rate} burst 16kb latency 200ms")

    def received_bytes(self):
        """Counts all that has arrived at the host, including the headers of Ethernet, IP and TCP."""
        return self._describe()["stats64"]["rx"]["bytes"]


class Host:
    """A machine with a line to a switch.  The keyword arguments are those of Line."""

    def __init__(self, switch, **line):
        with open_current_namespace() as outside:
            call_libc("unshare", CLONE_NEWNET)
            self.namespace = open_current_namespace()
            call_libc("setns", outside.fileno(), CLONE_NEWNET)
        self.run("ip link set lo up")
        self.line = Line(self, switch, **line)

    @contextlib.contextmanager
    def entered(self):
        """Moves the calling thread to this host for the duration of the block."""
        with open_current_namespace() as outside:
            call_libc("setns", self.namespace.fileno(), CLONE_NEWNET)
            try:
                yield
            finally:
                call_libc("setns", outside.fileno(), CLONE_NEWNET)

    def run(self, command, stdin=""):
        with self.entered():
            return run(command, stdin)


class Router(Host):
    """A router with NAT.  Hosts on its switch `lan` can connect to the outside, but cannot be reached from there."""

    def __init__(self, switch, **line):
        super().__init__(switch, **line)
        self.lan = Switch("192.168.1.0/24")
        self.lan.gateway = Line(self, self.lan).address
        self.lan.router = self  # keeps the namespace alive
        self.run("tee /proc/sys/net/ipv4/ip_forward", "1")
        self.run("nft -f -", f"""
            add table ip router
            add chain ip router out {{ type nat hook postrouting priority 100; }}
            add rule ip router out oifname {self.line.device} masquerade\n""")


@contextlib.contextmanager
def partition(one_side, other_side):
    """Loses all IPv4 packets between two lists of hosts for the duration of the block."""
    for hosts, others in (one_side, other_side), (other_side, one_side):
        addresses = ", ".join(other.line.address for other in others)
        for host in hosts:
            host.run("nft -f -", f"""
                add table ip split
                add chain ip split incoming {{ type filter hook input priority 0; }}
                add rule ip split incoming ip saddr {{ {addresses} }} drop\n""")
    yield
    for host in one_side + other_side:
        host.run("nft delete table ip split")
