using System.Diagnostics.Metrics;
using Praetor.Processes;

namespace Praetor.Platform.Machine;

/// <summary>
/// Measures the host: processors, memory and the disk with the agent's data (<c>telemetry.enable_host_metrics</c>).
/// </summary>
public sealed class HostMetrics : IDisposable
{
    // The order of the times in /proc/stat: see proc(5).
    private const int User = 0;
    private const int Nice = 1;
    private const int System = 2;
    private const int Idle = 3;
    private const int IOWait = 4;
    private const int TimeCount = 8;

    private readonly Meter _meter;
    private readonly string _disk;
    private double[] _before = Times();
    private double[] _parts = new double[TimeCount];

    /// <param name="meters">Where measurements go.</param>
    /// <param name="disk">A path on the disk.</param>
    public HostMetrics(IMeterFactory meters, string disk)
    {
        (_meter, _disk) = (meters.Create("praetor.host"), disk);
        AddDisk("size", "Total size of the disk in bytes", static disk => disk.BytesTotal);
        AddDisk("used", "Bytes in use on the disk", static disk => disk.BytesUsed);
        AddDisk("available", "Bytes that are free on the disk", static disk => disk.BytesAvailable);
        AddDisk("used_percent", "Percent of the disk in use", static disk => disk.PercentUsed);
        AddDisk("inodes_percent", "Percent of the disk's inodes in use", static disk => disk.PercentOfFiles);
        if (OperatingSystem.IsLinux())
        {
            AddKernelGauges();
        }
    }

    public void Dispose() => _meter.Dispose();

    private void AddKernelGauges()
    {
        // The first gauge samples the CPU times for all of them. Gauges are read in the order in which they were
        // created.
        Add(
            "host.cpu.total",
            "Percent of CPU time spent neither idle nor waiting for I/O",
            () => ReadProcessors() ? 100 - _parts[Idle] - _parts[IOWait] : 0
        );
        Add("host.cpu.user", "Percent of CPU time spent in user mode", () => _parts[User] + _parts[Nice]);
        Add("host.cpu.system", "Percent of CPU time spent in the kernel", () => _parts[System]);
        Add("host.cpu.idle", "Percent of CPU time spent idle", () => _parts[Idle]);
        Add("host.cpu.iowait", "Percent of CPU time spent waiting for I/O", () => _parts[IOWait]);
        AddMemory("total", "Total bytes of memory on the host", static memory => memory("MemTotal"));
        AddMemory("free", "Bytes of free memory", static memory => memory("MemFree"));
        AddMemory("available", "Bytes of memory available to programs", static memory => memory("MemAvailable"));
        AddMemory(
            "used",
            "Bytes of memory that programs use",
            static memory => memory("MemTotal") - memory("MemAvailable")
        );
        AddMemory(
            "used_percent",
            "Percent of the memory that programs use",
            static memory => (1 - (memory("MemAvailable") / memory("MemTotal"))) * 100
        );
        Add(
            "host.uptime",
            "Seconds since the host booted",
            static () => KernelFile.Number(KernelFile.Text("/proc/uptime"))
        );
    }

    private void Add(string name, string description, Func<double> level) =>
        _meter.CreateObservableGauge(name, level, unit: null, description);

    private void AddMemory(string name, string description, Func<Func<string, double>, double> level) =>
        Add(
            $"host.memory.{name}",
            description,
            () =>
            {
                var fields = KernelFile.Fields(KernelFile.Text("/proc/meminfo"), ':');
                return level(field => KernelFile.Number(fields.GetValueOrDefault(field, "")) * 1024);
            }
        );

    private void AddDisk(string name, string description, Func<DiskUsage, double> level) =>
        _meter.CreateObservableGauge(
            $"host.disk.{name}",
            () =>
                new Measurement<double>(
                    DiskUsage.Read(_disk) is { } usage ? level(usage) : double.NaN,
                    KeyValuePair.Create<string, object?>("path", _disk)
                ),
            unit: null,
            description
        );

    /// <summary>
    /// Computes each CPU state's percentage since the last call. Returns false if no time has passed.
    /// </summary>
    private bool ReadProcessors()
    {
        var now = Times();
        var passed = now.Zip(_before, static (after, before) => after - before).ToArray();
        var sum = passed.Sum();
        if (sum <= 0)
        {
            return false;
        }

        (_before, _parts) = (now, [.. passed.Select(part => part / sum * 100)]);
        return true;
    }

    private static double[] Times()
    {
        var times = new double[TimeCount];
        var words = KernelFile.Text("/proc/stat").Split('\n')[0].Split(' ', StringSplitOptions.RemoveEmptyEntries);
        for (var at = 0; at < TimeCount && at + 1 < words.Length; at++)
        {
            times[at] = KernelFile.Number(words[at + 1]);
        }

        return times;
    }
}
