// Ten short lessons. Each step asks a question, offers answers, plays a part of a run, and then explains it.
// tests/cli/playground/lessons.test.mjs checks every explanation against the picture.
import type { Scene } from "./scene";
import { span } from "./sentences";

export interface Step {
  question: string;
  choices: string[];
  right: number; // the index of the right choice
  task: string; // on the button
  change?: [find: string, put: string]; // in the lesson's scenario
  from: number; // seconds
  to: number | ((scene: Scene) => number);
  // `old` leads at `from`, and `now` at `to`.
  explain: (run: { metric: (name: string) => number; old: string; now: string }) => string;
}

export interface Lesson {
  title: string;
  about: string;
  text: string; // the scenario without its title
  steps: Step[];
}

const network = "network: {latency: 'uniform(1ms, 5ms)'}\n";
const five = `duration: 10s\ncluster: {nodes: 5}\nalgorithm: raft\n${network}`;
const faults = (...entries: string[]): string => `faults:\n${entries.map((entry) => `  - {${entry}}\n`).join("")}`;
const afterElection = (scene: Scene): number => Math.max(...scene.told.run.elections.map((one) => one.decided_ns ?? 0)) / 1e9 + 0.03;
const lateInSplit = (scene: Scene): number => (scene.told.overlaps[0]?.end_ns ?? scene.end) / 1e9 - 0.03;

export const course: Lesson[] = [
  {
    title: "The leader dies",
    about: "Five servers need one leader. Its heartbeats start the others' timers again. Each election has a new number, the term; a server gives way when it sees a higher term.",
    text: five + faults("at: 3s, kill: leader"),
    steps: [{
      question: "What happens when the heartbeats end?", choices: ["Nobody leads any more", "The others elect a leader", "The next in line leads at once"], right: 1,
      task: "Kill the leader", from: 2.9, to: afterElection,
      explain: ({ metric, now }) => `A timer ran out. Its server raised the term, and asked for votes. ${now} leads after ${span(metric("downtime.max"))}.`,
    }],
  },
  {
    title: "Why timeouts are random",
    about: "Here all servers start together and wait equally long. Each server has one vote in each election.",
    text: `${five}raft: {election_timeout: 150ms..300ms, timeouts: fixed}\n`,
    steps: [{
      question: "Who wins?", choices: ["n1", "Any of them", "Nobody"], right: 2,
      task: "Start the servers", from: 0, to: 0.9005,
      explain: () => "Nobody. All ask for votes at the same moment, and each votes for itself, again and again.",
    }, {
      question: "Can randomization help?", choices: ["Yes", "No"], right: 0,
      task: "Let each server draw its own timeout", change: ["fixed", "randomized"], from: 0, to: afterElection,
      explain: ({ now }) => `Yes: ${now} leads. It asked first, when the others still had their votes.`,
    }],
  },
  {
    title: "An election storm",
    about: "The leader sends a heartbeat every 10 ms, which takes up to 5 ms. The others wait for 12 to 20 ms. No server fails.",
    text: `${five}raft: {election_timeout: 12ms..20ms, heartbeat_interval: 10ms}\n`,
    steps: [{
      question: "Does the first leader stay?", choices: ["Yes", "No"], right: 1,
      task: "Start the servers", from: 0, to: 1,
      explain: ({ metric }) => `No. A heartbeat that is a little late deposes a healthy leader. That makes ${metric("elections")} elections in ten seconds.`,
    }, {
      question: "What changes with a longer election timeout?", choices: ["One leader stays", "The storm gets slower", "Nothing"], right: 0,
      task: "Wait for 150 to 300 ms", change: ["12ms..20ms", "150ms..300ms"], from: 0, to: 2,
      explain: ({ now }) => `${now} leads, and stays. Wait at least ten times as long as a message takes.`,
    }],
  },
  {
    title: "What pre-vote achieves",
    about: "A follower is isolated for three seconds. Watch its term, the number of the latest election that it knows.",
    text: `${five}raft: {pre_vote: false}\n${faults("at: 2s, for: 3s, isolate: follower")}`,
    steps: [{
      question: "Can that disrupt the leader?", choices: ["Yes, at once", "Yes, when the follower returns", "No"], right: 1,
      task: "Isolate the follower", from: 1.9, to: 5.6,
      explain: ({ old }) => `Yes. The follower heard nobody, and raised its term again and again. When it returned, its high term deposed ${old}, which did nothing wrong.`,
    }, {
      question: "What if a server first asks whether it could win?", choices: ["The leader stays", "The leader is deposed later", "Nothing changes"], right: 0,
      task: "Switch pre-vote on", change: ["false", "true"], from: 1.9, to: 5.6,
      explain: ({ now }) => `${now} leads all the time. The isolated server got no answer, and kept its old term.`,
    }],
  },
  {
    title: "A majority decides",
    about: "Two of the five servers are dead, and the other three work on.",
    text: five + faults("at: 2s, kill: n1", "at: 2s, kill: n2", "at: 4s, kill: follower"),
    steps: [{
      question: "Can the leader work with only one follower?", choices: ["Yes", "Yes, but slowly", "No"], right: 2,
      task: "Kill a third server", from: 3.7, to: 5,
      explain: ({ old }) => `No. ${old} still acts as leader, but every write needs a quorum: three of five. So two parts of a split network can never both write.`,
    }],
  },
  {
    title: "Why clusters have odd sizes",
    about: "The network splits the cluster in the middle.",
    text: five.replace("nodes: 5", "nodes: 4") + faults("at: 2s, for: 6s, partition: halves"),
    steps: [{
      question: "Which half of four servers works on?", choices: ["The leader's half", "Both", "Neither"], right: 2,
      task: "Split the network", from: 1.9, to: 3,
      explain: ({ old }) => `Neither: two of four are not a quorum. ${old} still acts as leader, but cannot write. The other half cannot elect anybody.`,
    }, {
      question: "Does one more server help?", choices: ["Yes", "No"], right: 0,
      task: "Add a fifth server", change: ["nodes: 4", "nodes: 5"], from: 1.9, to: 3,
      explain: ({ now }) => `Yes. One side has three of five servers, and ${now} leads it.`,
    }],
  },
  {
    title: "A leader that stood still",
    about: "A long garbage collection or a suspended machine stops a process, and the process does not notice.",
    text: five + faults("at: 3s, for: 1s, pause: leader"),
    steps: [{
      question: "Do the others wait for a frozen leader?", choices: ["Yes", "No"], right: 1,
      task: "Freeze the leader", from: 2.9, to: 3.9,
      explain: ({ old, now }) => `No, they cannot tell it from a dead one. ${now} leads in a higher term, and ${old} is a stale leader.`,
    }, {
      question: "Who gives way when the old leader wakes up?", choices: ["The old leader", "The new leader", "Neither"], right: 0,
      task: "Wake it up", from: 3.9, to: 4.2,
      explain: ({ now }) => `The old leader. It saw the higher term, and became a follower. ${now} leads alone.`,
    }],
  },
  {
    title: "Two leaders and a fencing token",
    about: "Bully elects the highest number that answers, without a majority. The leader writes to a shared storage.",
    text: `${five.replace("raft", "bully")}workload: {interval: 100ms, guard: none}\n${faults("at: 3s, for: 4s, isolate: leader")}`,
    steps: [{
      question: "Who writes while the leader is isolated?", choices: ["The old leader", "A new leader", "Both", "Nobody"], right: 2,
      task: "Isolate the leader", from: 2.9, to: 5,
      explain: ({ metric, old, now }) => `This is a split brain: ${now} leads, and so does ${old}. Each can overwrite what the other wrote. In the whole run, the storage accepts ${metric("stale_writes")} stale writes.`,
    }, {
      question: "Can the storage protect itself?", choices: ["Yes", "No"], right: 0,
      task: "Let it check the term (fencing)", change: ["none", "fencing"], from: 2.9, to: 5,
      explain: ({ metric, old }) => `Yes. ${old} is a stale leader, but the storage refuses a term if it has seen a higher one. It accepts ${metric("stale_writes")} stale writes.`,
    }],
  },
  {
    title: "A lease and a slow clock",
    about: "A lease is a leadership with an end. The leader must renew it at the API server, or give up. Here the leader's clock is 40 % too slow.",
    text: `duration: 2m\nseed: 8\ncluster: {nodes: 2}\nalgorithm: lease\n${network}workload: {interval: 1s, guard: none}\n`
      + faults("at: 30s, clock_drift: leader, to: -400000ppm", "at: 60s, for: 40s, block: {from: leader, to: s1}"),
    steps: [{
      question: "Does the leader give up in time?", choices: ["Yes", "No"], right: 1,
      task: "Partition it from the API server", from: 58, to: lateInSplit,
      explain: ({ metric, old, now }) => `No. ${now} leads already, and ${old} is a stale leader. Both write for ${span(metric("leader_overlap_time"))}.`,
    }, {
      question: "And with a correct clock?", choices: ["It gives up in time", "It is still too late"], right: 0,
      task: "Repair the clock", change: ["-400000ppm", "0ppm"], from: 58, to: afterElection,
      explain: ({ old, now }) => `${old} gave up in time, and ${now} leads alone. Leases need clocks that run about equally fast.`,
    }],
  },
  {
    title: "Maintenance without an outage",
    about: "You must restart the leader's machine.",
    text: five + faults("at: 3s, kill: leader"),
    steps: [{
      question: "What does it cost to simply kill the leader?", choices: ["Nothing", "One round trip", "About one election timeout"], right: 2,
      task: "Kill the leader", from: 2.95, to: afterElection,
      explain: ({ metric, now }) => `The others first have to notice. ${now} leads after ${span(metric("downtime.max"))}.`,
    }, {
      question: "Is there a faster way?", choices: ["Yes", "No"], right: 0,
      task: "Let the leader hand over", change: ["kill: leader", "transfer: follower"], from: 2.99, to: afterElection,
      explain: ({ metric, old, now }) => `Yes: nobody waits for a timer, so ${now} leads after ${span(metric("downtime.max"))}. Now you can restart ${old}.`,
    }],
  },
];
