// The election of Raft (Ongaro and Ousterhout 2014, section 5.2), without a log.
//
//     conclave sweep contested-elections --program 'node my_raft.js' --seeds 1..300
"use strict";
const conclave = require("conclave");

/**
 * @typedef {{election_timeout: [number, number], heartbeat_interval: number}} Options
 * @typedef {{term: number, granted?: boolean}} Body
 * @typedef {conclave.Host<Options, {term: number, vote: string | null}, Body>} Host
 */

/** @type {(host: Host) => conclave.Node<Body>} */
function start(host) {
    let {term, vote} = host.stored ?? {term : host.initial.term, vote : null};
    /** @type {conclave.Role} */
    let role = "follower";
    /** @type {string | null} */
    let leader = null;
    /** @type {NodeJS.Timeout | undefined} a leader's next heartbeat, or else the election timeout */
    let timer;
    const voters = new Set();

    function waitForLeader()
    {
        const [shortest, longest] = host.options.election_timeout;
        clearTimeout(timer);
        timer = setTimeout(onTimeout, shortest + Math.random() * (longest - shortest));
    }

    function onTimeout()
    {
        leader = null;
        if (host.mayCampaign)
            campaign();
    }

  function campaign() {
    [role, term, leader, vote] = ["candidate", term + 1, null, host.id];
    voters.clear();
    host.store({ term, vote });
    for (const peer of host.peers) host.sendAfterSync(peer, "RequestVote", { term });
    // The own vote, too, counts only when it is durable.
    host.sendAfterSync(host.id, "Vote", { term, granted: true });
    waitForLeader();
  }

  function sendHeartbeats() {
    for (const peer of host.peers) host.send(peer, "Heartbeat", { term });
    clearTimeout(timer);
    timer = setTimeout(sendHeartbeats, host.options.heartbeat_interval);
  }

  /** @type {(from: string, type: string, body: Body) => void} */
  function onMessage(from, type, body) {
    if (body.term > term) {
      if (role === "leader") waitForLeader();
      [role, term, leader, vote] = ["follower", body.term, null, null];
      host.store({ term, vote });
    }
    if (type === "Heartbeat" && body.term < term) {
      host.sendAfterSync(from, "Stale", { term });
    } else if (type === "Heartbeat") {
      role = "follower";
      leader = from;
      waitForLeader();
    } else if (type === "RequestVote") {
      const granted = body.term === term && (vote === null || vote === from);
      if (granted) {
        vote = from;
        host.store({ term, vote });
        waitForLeader();
      }
      host.sendAfterSync(from, "Vote", { term, granted });
    } else if (type === "Vote" && body.granted && body.term === term && role === "candidate") {
      voters.add(from);
      if (voters.size > host.nodes.length / 2) {
        [role, leader] = ["leader", host.id];
        sendHeartbeats();
      }
    }
  }

  waitForLeader();
  return {onMessage, onCampaign : campaign, view : () => ({role, term, leader, vote})};
}

conclave.run(
    {
        name : "my_raft",
        messages : [ "RequestVote", "Vote" ],
        heartbeats : [ "Heartbeat", "Stale" ],
        options : {election_timeout : "150ms..300ms", heartbeat_interval : "50ms"},
        patience : "election_timeout",
        invariants : [
            "election_safety", "vote_once", "term_monotonic", "leader_has_quorum", "eventual_leader"
        ],
        guard : "quorum", // the whole Raft commits a write only with a majority
        events : [ "campaign" ],
        initial : [ "term" ],
        aliases : {RequestVoteResponse : "Vote"},
    },
    start,
);
