using System.Diagnostics.Metrics;

namespace Praetor.Platform.Machine;

/// <summary>
/// Measures the memory, the garbage collector and the threads of this process, under the names that Consul has for
/// those of Go. Numbers that .NET does not have, such as how many objects there are, are left out.
/// </summary>
public sealed class RuntimeMetrics : IDisposable
{
    private readonly Meter _meter;

    public RuntimeMetrics(IMeterFactory meters)
    {
        _meter = meters.Create("praetor.runtime");
        var pauses = _meter.CreateHistogram<double>(
            "runtime.gc_pause_ns",
            "ns",
            "Mean duration of the garbage collection pauses between two samples"
        );
        Level(
            "runtime.num_goroutines",
            "Threads in the .NET thread pool, which do the work that goroutines do in Consul",
            static () => ThreadPool.ThreadCount
        );
        Level(
            "runtime.alloc_bytes",
            "Bytes of allocated heap objects",
            static () => GC.GetTotalMemory(forceFullCollection: false)
        );
        Level(
            "runtime.sys_bytes",
            "Heap bytes obtained from the operating system",
            static () => GC.GetGCMemoryInfo().TotalCommittedBytes
        );
        Level(
            "runtime.total_gc_pause_ns",
            "Total duration of garbage collection pauses since the process started",
            static () => (long)GC.GetTotalPauseDuration().TotalNanoseconds
        );
        Level(
            "runtime.total_gc_runs",
            "Garbage collections since the process started",
            new CollectorPauses(pauses, static it => it.TotalNanoseconds).Read
        );
    }

    public void Dispose() => _meter.Dispose();

    private void Level(string name, string description, Func<long> level) =>
        _meter.CreateObservableGauge(name, level, unit: null, description);
}
