// The program for commands.yaml.
"use strict";
const conclave = require("conclave");

/** @type {(host: conclave.Host<object, object, object>) => conclave.Node<object>} */
function start(host)
{
    const {term, vote, log} = host.initial;
    /** @type {conclave.View} */
    let view = {role : "follower", term, vote, lastIndex : log.length, lastTerm : log.at(-1) ?? 0, commitIndex : 0};
    function lead()
    {
        view = {role : "leader", term : term + 1, lastIndex : log.length + 1, lastTerm : term + 1, commitIndex : 0};
    }
    if (host.mayCampaign)
        lead();
    return {
        onCampaign : lead,
        onMessage : lead,
        onTransfer(to) {
            view = {...view, role : "follower", leader : to};
            host.send(to, "Lead", {});
        },
        onForgetLeader() {
            view = {...view, leader : null};
        },
        async onWrite() {
            await new Promise((resolve) => setTimeout(resolve, 100));
            if (view.lastIndex === 4)
                return null;
            view = {...view, lastIndex : 4, commitIndex : 4};
            return 4;
        },
        view : () => view,
    };
}

conclave.run(
    {
        name : "commands",
        messages : [ "Lead" ],
        invariants : [],
        events : [ "campaign", "transfer", "forget_leader", "write" ],
        initial : [ "vote", "log" ],
        reports : [ "vote" ],
    },
    start,
);
