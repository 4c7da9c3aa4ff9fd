start_proxy() { # needs Python 3
  cat >"$dir/proxy.py" <<'EOF'
# Relays 127.0.0.1:9418 to the controller. Once the file "hold" exists, it stalls the connection of the next
# AlterPartition request (API key 56) until the file "release" exists. It changes and repeats nothing.
import asyncio, os, sys
os.chdir(sys.argv[1])
async def answers(r, w):
    try:
        while data := await r.read(65536): w.write(data)
    except OSError: pass
    w.close()
async def serve(r, w):
    try: ur, uw = await asyncio.open_connection('127.0.0.1', 9419)
    except OSError: return w.close()
    task = asyncio.create_task(answers(ur, w))
    try:
        while True:
            size = await r.readexactly(4)
            request = await r.readexactly(int.from_bytes(size, 'big'))
            if request[:2] == b'\0\x38' and os.path.exists('hold'):
                os.remove('hold'); print('held', flush=True)
                while not os.path.exists('release'): await asyncio.sleep(0.1)
            uw.write(size + request)
    except (OSError, EOFError): uw.close()
async def main(): await (await asyncio.start_server(serve, '127.0.0.1', 9418)).serve_forever()
asyncio.run(main())
EOF
  python3 "$dir/proxy.py" "$dir" >"$dir/proxy.log" 2>&1 &
  echo $! >"$dir/proxy.pid"
}
write() { # VALUE...
  printf '%s\n' "$@" | bin/kafka-console-producer.sh --bootstrap-server 127.0.0.1:9410 --topic $topic --sync --request-required-acks all &&
    echo "acknowledged $*"
}
attempt() { # TOPIC: in the control, the first request never arrives
  topic=$1
  cleanup
  start_proxy
  cluster A 9410 3 controller.quorum.voters=9@127.0.0.1:9418 "${slow_machine[@]}"
  bin/kafka-topics.sh --bootstrap-server $A --create --topic $topic --replica-assignment 0:1:2 --config min.insync.replicas=2
  write r1
  # A1 pauses, and leaves the ISR.
  signal STOP A1
  logged 'BrokerRegistrationChangeRecord.*brokerId=1,.*fenced=1' A9.log
  # A0 asks to add it again, and the proxy holds that request.
  touch "$dir/hold"
  signal CONT A1
  logged held proxy.log
  # After 30 s, the retry is refused.
  signal STOP A1
  logged 'specified ineligible replicas' A9.log
  write r2 r3
  halt KILL A0
  signal CONT A1
  logged 'BrokerRegistrationChangeRecord.*brokerId=1,.*fenced=-1' A9.log 3
  [ $topic = control ] || touch "$dir/release"
  logged 'BrokerRegistrationChangeRecord.*brokerId=0,.*fenced=1' A9.log
  sleep 10
  results+=("$(grep -ho "Truncating $topic-0 to .*" "$dir/A2.log"; show 127.0.0.1:9412 $topic)")
}
results=()
attempt control
attempt t
echo Result:
printf '%s\n' "${results[@]}"
