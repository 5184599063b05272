// A candidate of safe-redis-leader that prints its role. Usage: node saferedis_member.js REDIS_HOST
const Redis = require('ioredis');
const { createSafeRedisLeader } = require('safe-redis-leader');

createSafeRedisLeader({ asyncRedis: new Redis({ host: process.argv[2] }), ttl: 1500, wait: 3000, key: 'election' }).then((leader) => {
  for (const event of ['elected', 'demoted', 'error']) leader.on(event, () => console.log(event));
  leader.elect();
});
