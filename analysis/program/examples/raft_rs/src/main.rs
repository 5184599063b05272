//! TiKV's Raft library, unchanged, under Conclave's protocol (program-protocol.md).
//!
//!     cargo build
//!     conclave run stories/raft --program target/debug/raft_rs

use std::collections::HashMap;
use std::fs::File;
use std::io::{BufRead, Write, stdin};
use std::os::fd::FromRawFd;

use protobuf::Message as _;
use raft::StateRole;
use raft::prelude::{Config, Entry, HardState, Message, RawNode};
use raft::storage::MemStorage;
use serde_json::{Value, json};

const ELECTION_TICKS: usize = 10;
const HEARTBEAT_TICKS: usize = 2;

fn first_line() -> Value {
    json!({
        "protocol": 1,
        "name": "raft_rs",
        "messages": ["MsgRequestVote", "MsgRequestVoteResponse", "MsgRequestPreVote",
                     "MsgRequestPreVoteResponse", "MsgTimeoutNow"],
        "heartbeats": ["MsgAppend", "MsgAppendResponse", "MsgHeartbeat", "MsgHeartbeatResponse",
                       "MsgTransferLeader"],
        "aliases": {"RequestVote": "MsgRequestVote", "RequestVoteResponse": "MsgRequestVoteResponse",
                    "PreVote": "MsgRequestPreVote", "PreVoteResponse": "MsgRequestPreVoteResponse",
                    "AppendEntries": "MsgAppend"},
        // The library draws each election timeout from half of this time up to all of it.
        "options": {"longest_timeout": "300ms", "pre_vote": false, "check_quorum": false},
        "patience": "longest_timeout",
        "invariants": ["election_safety", "vote_once", "term_monotonic", "leader_has_quorum",
                       "leader_of_term", "eventual_leader"],
        "events": ["synced", "campaign", "transfer", "write"],
        "initial": ["term", "vote", "log"],
        "guard": "quorum",
    })
}

/// The library calls n3 "3", and no node "0".
fn id_of(name: &Value) -> u64 {
    name.as_str().map_or(0, |text| text[1..].parse().unwrap())
}

fn name_of(id: u64) -> Option<String> {
    (id != 0).then(|| format!("n{id}"))
}

fn number(value: &Value) -> u64 {
    value.as_u64().unwrap_or(0)
}

/// `term` and `reject` are only for readers of a trace.
fn encode(message: &Message, after_sync: bool) -> Value {
    let bytes: String = message.write_to_bytes().unwrap().into_iter().map(char::from).collect();
    json!({"to": name_of(message.to), "type": format!("{:?}", message.msg_type), "after_sync": after_sync,
           "body": {"term": message.term, "reject": message.reject, "bytes": bytes}})
}

fn decode(body: &Value) -> Message {
    let bytes: Vec<u8> = body["bytes"].as_str().unwrap().chars().map(|c| c as u8).collect();
    Message::parse_from_bytes(&bytes).unwrap()
}

/// An entry is only its term. So the durable log lists the last index of each term, and stays short.
struct DurableLog(Vec<(u64, u64)>);

impl DurableLog {
    /// Drops the entries from `index` on, and appends one there.
    fn put(&mut self, index: u64, term: u64) {
        let kept = self.0.iter().position(|&(last, _)| last + 1 >= index).filter(|_| index > 1);
        self.0.truncate(kept.map_or(0, |at| at + 1));
        match self.0.last_mut() {
            Some(end) if end.1 == term => end.0 = index,
            Some(end) => {
                end.0 = index - 1;
                self.0.push((index, term));
            }
            None => self.0.push((index, term)),
        }
    }

    fn entries(&self) -> Vec<Entry> {
        let mut entries = vec![];
        for &(last, term) in &self.0 {
            let first = entries.len() as u64 + 1;
            entries.extend((first..=last).map(|index| Entry { term, index, ..Default::default() }));
        }
        entries
    }
}

fn load(start: &Value) -> (MemStorage, DurableLog) {
    let voters: Vec<u64> = start["nodes"].as_array().unwrap().iter().map(id_of).collect();
    let state = if start["stored"].is_null() { &start["initial"] } else { &start["stored"] };
    let mut log = DurableLog(serde_json::from_value(state["ends"].clone()).unwrap_or_default());
    for (term, index) in state["log"].as_array().into_iter().flatten().zip(1..) {
        log.put(index, number(term));
    }
    let storage = MemStorage::new_with_conf_state((voters, vec![]));
    storage.wl().append(&log.entries()).unwrap();
    storage.wl().set_hardstate(HardState {
        term: number(&state["term"]),
        vote: id_of(&state["vote"]),
        commit: number(&state["commit"]),
        ..Default::default()
    });
    (storage, log)
}

struct Node {
    raw: RawNode<MemStorage>,
    log: DurableLog,
    random: u64,
    tick: u64,
    next_tick: u64,
    may_campaign: bool,
    /// The election timeout in ticks, and the term and role for which it was drawn.
    timeout: usize,
    drawn_for: Option<(u64, StateRole)>,
    /// For each answer with `store`, the number of the last `Ready` that it covers.
    stored_readies: Vec<u64>,
}

impl Node {
    fn new(start: &Value) -> Node {
        let options = &start["options"];
        let config = Config {
            id: id_of(&start["node"]),
            election_tick: ELECTION_TICKS,
            heartbeat_tick: HEARTBEAT_TICKS,
            pre_vote: options["pre_vote"] == true,
            check_quorum: options["check_quorum"] == true,
            ..Default::default()
        };
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let (storage, log) = load(start);
        let mut node = Node {
            raw: RawNode::new(&config, storage, &logger).unwrap(),
            log,
            random: number(&start["seed"]),
            tick: (number(&options["longest_timeout"]) / (2 * ELECTION_TICKS as u64)).max(1),
            next_tick: 0,
            may_campaign: start["campaigns"] != "manual",
            timeout: 0,
            drawn_for: None,
            stored_readies: vec![],
        };
        node.next_tick = number(&start["now"]) + 1 + node.draw(node.tick);
        node
    }

    /// Knuth's linear congruential generator.
    fn draw(&mut self, bound: u64) -> u64 {
        self.random = self.random.wrapping_mul(6364136223846793005).wrapping_add(1442695040888963407);
        (self.random >> 24) % bound
    }

    /// The library draws from the thread's generator, which no seed repeats.
    fn replace_timeout(&mut self) {
        let state = Some((self.raw.raft.term, self.raw.raft.state));
        if state != self.drawn_for {
            self.drawn_for = state;
            self.timeout = ELECTION_TICKS + self.draw(ELECTION_TICKS as u64) as usize;
        }
        self.raw.raft.set_randomized_election_timeout(self.timeout);
    }

    fn on_tick(&mut self, now: u64) {
        self.next_tick = now + self.tick;
        let raft = &mut self.raw.raft;
        let would_campaign = raft.state != StateRole::Leader && raft.election_elapsed + 1 >= self.timeout;
        if would_campaign && !self.may_campaign {
            raft.leader_id = 0;
        } else {
            self.raw.tick();
        }
    }

    /// The library's errors only say that it has dropped the message, the command or the write.
    fn handle(&mut self, event: &Value) -> Value {
        let mut writes = vec![];
        match event["event"].as_str().unwrap() {
            "wake" => self.on_tick(number(&event["now"])),
            "message" => drop(self.raw.step(decode(&event["body"]))),
            "synced" => self.raw.on_persist_ready(self.stored_readies[number(&event["count"]) as usize - 1]),
            "campaign" => drop(self.raw.campaign()),
            "transfer" => self.raw.transfer_leader(id_of(&event["to"])),
            "write" => {
                let index = self.raw.propose(vec![], vec![]).ok().map(|()| self.raw.raft.raft_log.last_index());
                writes.push(json!({"id": event["id"], "index": index}));
            }
            _ => {}
        }
        self.replace_timeout();
        let (send, store) = self.take_readies();
        json!({"wake": self.next_tick, "view": self.view(), "store": store, "send": send, "writes": writes})
    }

    /// Returns the messages to send, and the state to store if it has changed.
    fn take_readies(&mut self) -> (Vec<Value>, Option<Value>) {
        let (mut send, mut last_to_store) = (vec![], None);
        while self.raw.has_ready() {
            let mut ready = self.raw.ready();
            send.extend(ready.take_messages().iter().map(|m| encode(m, false)));
            send.extend(ready.take_persisted_messages().iter().map(|m| encode(m, true)));
            self.raw.store().wl().append(ready.entries()).unwrap();
            ready.entries().iter().for_each(|entry| self.log.put(entry.index, entry.term));
            if let Some(state) = ready.hs() {
                self.raw.store().wl().set_hardstate(state.clone());
            }
            if ready.must_sync() {
                last_to_store = Some(ready.number());
            }
            self.raw.advance_append_async(ready);
            self.raw.advance_apply();
        }
        self.stored_readies.extend(last_to_store);
        (send, last_to_store.map(|_| self.durable_state()))
    }

    fn durable_state(&self) -> Value {
        let raft = &self.raw.raft;
        json!({"term": raft.term, "vote": name_of(raft.vote), "commit": raft.raft_log.committed, "ends": self.log.0})
    }

    fn view(&self) -> Value {
        let (raft, log) = (&self.raw.raft, &self.raw.raft.raft_log);
        let role = match raft.state {
            StateRole::Follower => "follower",
            StateRole::PreCandidate => "pre_candidate",
            StateRole::Candidate => "candidate",
            StateRole::Leader => "leader",
        };
        json!({"role": role, "term": raft.term, "leader": name_of(raft.leader_id), "vote": name_of(raft.vote),
               "last_index": log.last_index(), "last_term": log.last_term(),
               "commit_index": log.committed, "commit_term": log.term(log.committed).unwrap()})
    }
}

fn main() {
    // SAFETY: Conclave opens descriptor 3 for the answers, and nothing else in this process uses it.
    let mut answers = unsafe { File::from_raw_fd(3) };
    let mut say = |line: Value| answers.write_all(format!("{line}\n").as_bytes()).expect("start it with --program");
    say(first_line());
    let mut nodes: HashMap<u64, Node> = HashMap::new();
    for line in stdin().lock().lines() {
        let event: Value = serde_json::from_str(&line.unwrap()).unwrap();
        let id = id_of(&event["node"]);
        if event["event"] == "start" {
            nodes.insert(id, Node::new(&event));
        }
        say(nodes.get_mut(&id).unwrap().handle(&event));
    }
}
