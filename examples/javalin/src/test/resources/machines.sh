# Makes the machines of docs/guide/service.md, and stands in for ssh and scp. It must run in mount, network and process
# namespaces of its own, which take everything with them when the script ends. That network is the operator's machine.

machines=$PWD/machines
mount -t tmpfs none /run
echo '127.0.0.1 localhost' > hosts
ip link set lo up
ip link add lan type bridge
ip address add 10.73.0.100/24 dev lan
ip link set lan up
for number in 1 2 3 4; do
    mkdir -p "$machines/app$number"
    echo "10.73.0.$number app$number" >> hosts
    ip netns add app$number
    ip link add to-app$number master lan up type veth peer name eth0 netns app$number
    ip -n app$number address add 10.73.0.$number/24 dev eth0
    ip -n app$number link set lo up
    ip -n app$number link set eth0 up
done
mount --bind hosts /etc/hosts

# Like the real one, it passes on none of the operator's variables.
ssh() {
    (cd "$machines/$1" && ip netns exec "$1" env -i HOME="$PWD" PATH="$PATH" JAVA_TOOL_OPTIONS="$JAVA_TOOL_OPTIONS" sh -c "${*:2}")
}

scp() {
    local target=${!#}
    cp "${@:1:$#-1}" "$machines/${target%%:*}/${target#*:}"
}

# lose HOST: cuts its cable, kills its processes and takes its disk.
lose() {
    ip link delete "to-$1"
    kill -9 $(ip netns pids "$1")
    rm -r "${machines:?}/$1"
}

# within SECONDS CONDITION: repeats the condition until it holds.
within() {
    local end=$((SECONDS + $1))
    until eval "$2"; do
        ((SECONDS < end)) || { echo "not within $1 s: $2" && return 1; }
        sleep 0.2
    done
}
