using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Runtime.InteropServices;
using Praetor.Processes;
using Praetor.Processes.Self;

namespace Praetor.Platform.Machine;

/// <summary>
/// Reports the process and runtime metrics of the Prometheus client for Go, so that existing dashboards work. A metric
/// without a .NET equivalent is NaN.
/// </summary>
public sealed class ProcessMetrics : IDisposable
{
    private static readonly string[] OnlyInGo =
    [
        "go_memstats_buck_hash_sys_bytes",
        "go_memstats_gc_sys_bytes",
        "go_memstats_heap_objects",
        "go_memstats_heap_released_bytes",
        "go_memstats_last_gc_time_seconds",
        "go_memstats_mcache_inuse_bytes",
        "go_memstats_mcache_sys_bytes",
        "go_memstats_mspan_inuse_bytes",
        "go_memstats_mspan_sys_bytes",
        "go_memstats_next_gc_bytes",
        "go_memstats_other_sys_bytes",
        "go_memstats_stack_inuse_bytes",
        "go_memstats_stack_sys_bytes",
    ];

    private readonly Meter _meter;

    /// <param name="meters">Where measurements go.</param>
    /// <param name="meterName">The meter whose names get no prefix.</param>
    public ProcessMetrics(IMeterFactory meters, string meterName)
    {
        _meter = meters.Create(meterName);
        AddProcess();
        AddRuntime();
        AddHeap();
    }

    public void Dispose() => _meter.Dispose();

    private void AddProcess()
    {
        var started = new DateTimeOffset(Process.GetCurrentProcess().StartTime).ToUnixTimeMilliseconds() / 1000.0;
        Count(
            "process_cpu_seconds_total",
            "User and system CPU time of the process",
            static () => Environment.CpuUsage.TotalTime.TotalSeconds
        );
        Level(
            "process_max_fds",
            "Maximum number of file descriptors that the process can open",
            static () => OpenFileLimit.Current ?? double.NaN
        );
        Level(
            "process_open_fds",
            "Open file descriptors",
            // /proc/self/fd has the same names, but .NET would follow each of its links.
            static () => OnLinux(KernelFile.Entries("/proc/self/fdinfo").Length)
        );
        Level("process_resident_memory_bytes", "Resident memory of the process", static () => Environment.WorkingSet);
        Level(
            "process_start_time_seconds",
            "Start time of the process, in seconds since the Unix epoch",
            () => started
        );
        // The first number of the file is the size in pages.
        Level(
            "process_virtual_memory_bytes",
            "Virtual memory size of the process",
            static () => OnLinux(KernelFile.Number(KernelFile.Text("/proc/self/statm"))) * Environment.SystemPageSize
        );
        Level(
            "process_virtual_memory_max_bytes",
            "Maximum virtual memory size of the process",
            static () => double.NaN
        );
    }

    private void AddRuntime()
    {
        _meter.CreateObservableGauge(
            "go_info",
            static () =>
                new Measurement<double>(
                    1,
                    KeyValuePair.Create<string, object?>("version", RuntimeInformation.FrameworkDescription)
                ),
            unit: null,
            "Information about the .NET runtime"
        );
        var pauses = new CollectorPauses(
            _meter.CreateHistogram<double>(
                "go_gc_duration_seconds",
                unit: null,
                "How long a garbage collection paused the process"
            ),
            static it => it.TotalSeconds
        );
        Level(
            "go_goroutines",
            "Threads in the .NET thread pool",
            () =>
            {
                // This gauge is read at each collection of the metrics, so it also samples the GC pauses.
                pauses.Read();
                return ThreadPool.ThreadCount;
            }
        );
        Level(
            "go_threads",
            "Threads of the process",
            static () => OnLinux(KernelFile.Entries("/proc/self/task").Length)
        );
    }

    private void AddHeap()
    {
        Level(
            "go_memstats_alloc_bytes",
            "Bytes of allocated heap objects",
            static () => GC.GetTotalMemory(forceFullCollection: false)
        );
        Level(
            "go_memstats_heap_alloc_bytes",
            "Bytes of allocated heap objects",
            static () => GC.GetTotalMemory(forceFullCollection: false)
        );
        Count(
            "go_memstats_alloc_bytes_total",
            "Total bytes allocated on the heap since the process started",
            static () => GC.GetTotalAllocatedBytes()
        );
        Level(
            "go_memstats_heap_inuse_bytes",
            "Heap size in bytes after the last garbage collection",
            static () => GC.GetGCMemoryInfo().HeapSizeBytes
        );
        Level(
            "go_memstats_heap_idle_bytes",
            "Heap bytes obtained from the operating system but not in use",
            static () =>
                GC.GetGCMemoryInfo() is var heap ? Math.Max(0, heap.TotalCommittedBytes - heap.HeapSizeBytes) : 0
        );
        Level(
            "go_memstats_heap_sys_bytes",
            "Heap bytes obtained from the operating system",
            static () => GC.GetGCMemoryInfo().TotalCommittedBytes
        );
        Level(
            "go_memstats_sys_bytes",
            "Heap bytes obtained from the operating system",
            static () => GC.GetGCMemoryInfo().TotalCommittedBytes
        );
        foreach (var name in OnlyInGo)
        {
            Level(name, "Not measured, because this metric is specific to the Go runtime", static () => double.NaN);
        }

        foreach (
            var name in new[] { "go_memstats_frees_total", "go_memstats_lookups_total", "go_memstats_mallocs_total" }
        )
        {
            Count(name, "Not measured, because this metric is specific to the Go runtime", static () => double.NaN);
        }
    }

    private static double OnLinux(double level) => OperatingSystem.IsLinux() ? level : double.NaN;

    private void Level(string name, string description, Func<double> level) =>
        _meter.CreateObservableGauge(name, level, unit: null, description);

    private void Count(string name, string description, Func<double> total) =>
        _meter.CreateObservableCounter(name, total, unit: null, description);
}
