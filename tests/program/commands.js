// The program for commands.yaml.
"use strict";
const conclave = require("conclave");

/** @type {(host: conclave.Host<object, object, object>) => conclave.Node<object>} */
function start(host)
{
    const {term, log} = host.initial;
    /** @type {conclave.View} */
    let view = {role : "follower", term, lastIndex : log.length, lastTerm : log.at(-1) ?? 0};
    function lead()
    {
        view = {role : "leader", term : term + 1, lastIndex : log.length + 1, lastTerm : term + 1};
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
        view : () => view,
    };
}

conclave.run(
    {
        name : "commands",
        messages : [ "Lead" ],
        promises : [],
        events : [ "campaign", "transfer", "forget_leader" ],
        initial : [ "log" ],
        reports : [ "term", "log" ],
    },
    start,
);
