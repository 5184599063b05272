// The same from C++: an engine and a scenario file.
#include <cstdio>

#include "scenarios/language/language.h"
#include "scenarios/language/simulation.h"
#include "sim/metrics.h"
#include "sim/world.h"

int main(int count, char **arguments)
{
    simulation *s = count == 2 ? simulation_open(arguments[1], stderr) : nullptr;
    if (s == nullptr || simulation_run(s, 7) == nullptr)
        return 2;
    std::printf("longest outage: %g s\n", simulation_metric(s, "downtime.max"));
    simulation_close(s);
    if (fault_kinds[0] == nullptr) // its header does not say `extern "C"` itself
        return 1;
    rng stream = rng_stream(7, RNG_SWARM, 0, 0);
    return rng_below(&stream, 10) < 10 && metric_count() > 0 ? 0 : 1;
}
