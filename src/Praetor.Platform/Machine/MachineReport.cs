using System.Runtime.InteropServices;
using System.Text.Json;
using Praetor.Foundation.Text;
using Praetor.Processes;

namespace Praetor.Platform.Machine;

/// <summary>
/// Reports the host's memory, processors, operating system and disk for troubleshooting. It uses the field names of the
/// Go library gopsutil, which existing tools expect.
/// </summary>
public static class MachineReport
{
    private static readonly string DiskPath = OperatingSystem.IsWindows()
        ? Directory.GetDirectoryRoot(Environment.SystemDirectory)
        : "/";

    // Maps gopsutil's names to the fields of /proc/meminfo, whose values are in KiB.
    private static readonly (string Name, string Field)[] Memory =
    [
        ("active", "Active"),
        ("inactive", "Inactive"),
        ("wired", ""),
        ("laundry", ""),
        ("buffers", "Buffers"),
        ("cached", "Cached"),
        ("writeBack", "Writeback"),
        ("dirty", "Dirty"),
        ("writeBackTmp", "WritebackTmp"),
        ("shared", "Shmem"),
        ("slab", "Slab"),
        ("sreclaimable", "SReclaimable"),
        ("sunreclaim", "SUnreclaim"),
        ("pageTables", "PageTables"),
        ("swapCached", "SwapCached"),
        ("commitLimit", "CommitLimit"),
        ("committedAS", "Committed_AS"),
        ("highTotal", "HighTotal"),
        ("highFree", "HighFree"),
        ("lowTotal", "LowTotal"),
        ("lowFree", "LowFree"),
        ("swapTotal", "SwapTotal"),
        ("swapFree", "SwapFree"),
        ("mapped", "Mapped"),
        ("vmallocTotal", "VmallocTotal"),
        ("vmallocUsed", "VmallocUsed"),
        ("vmallocChunk", "VmallocChunk"),
        ("hugePageSize", "Hugepagesize"),
    ];

    /// <summary>Collects the report now, and writes it as one object.</summary>
    public static void Write(Utf8JsonWriter json, DateTimeOffset now)
    {
        json.WriteStartObject();
        WriteMemory(json);
        WriteProcessors(json);
        WriteSystem(json);
        WriteDisk(json);
        json.WriteNumber("CollectionTime", (now - DateTimeOffset.UnixEpoch).Ticks * 100);
        json.WriteNull("Errors");
        json.WriteEndObject();
    }

    private static void WriteMemory(Utf8JsonWriter json)
    {
        var fields = KernelFile.Fields(KernelFile.Text("/proc/meminfo"), ':');
        long Bytes(string field) => (long)KernelFile.Number(fields.GetValueOrDefault(field, "")) * 1024;
        var (total, free) = (Bytes("MemTotal"), Bytes("MemFree"));
        var used = total - free - Bytes("Buffers") - Bytes("Cached") - Bytes("SReclaimable");
        json.WriteStartObject("Memory");
        json.WriteNumber("total", total);
        json.WriteNumber("available", Bytes("MemAvailable"));
        json.WriteNumber("used", used);
        json.WriteNumber("usedPercent", Percent(used, total));
        json.WriteNumber("free", free);
        foreach (var (name, field) in Memory)
        {
            json.WriteNumber(name, Bytes(field));
        }

        // These two are counts.
        json.WriteNumber("hugePagesTotal", Bytes("HugePages_Total") / 1024);
        json.WriteNumber("hugePagesFree", Bytes("HugePages_Free") / 1024);
        json.WriteEndObject();
    }

    private static void WriteProcessors(Utf8JsonWriter json)
    {
        json.WriteStartArray("CPU");
        foreach (var text in KernelFile.Text("/proc/cpuinfo").Split("\n\n", StringSplitOptions.RemoveEmptyEntries))
        {
            var fields = KernelFile.Fields(text, ':');
            string Text(string field) => fields.GetValueOrDefault(field, "");
            long Number(string field) => (long)KernelFile.Number(Text(field));
            json.WriteStartObject();
            json.WriteNumber("cpu", Number("processor"));
            json.WriteString("vendorId", Text("vendor_id"));
            json.WriteString("family", Text("cpu family"));
            json.WriteString("model", Text("model"));
            json.WriteNumber("stepping", Number("stepping"));
            json.WriteString("physicalId", Text("physical id"));
            json.WriteString("coreId", Text("core id"));
            json.WriteNumber("cores", 1);
            json.WriteString("modelName", Text("model name"));
            json.WriteNumber("mhz", KernelFile.Number(Text("cpu MHz")));
            json.WriteNumber("cacheSize", Number("cache size"));
            json.WriteStartArray("flags");
            foreach (var flag in Text("flags").Split(' ', StringSplitOptions.RemoveEmptyEntries))
            {
                json.WriteStringValue(flag);
            }

            json.WriteEndArray();
            json.WriteString("microcode", Text("microcode"));
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    private static void WriteSystem(Utf8JsonWriter json)
    {
        var release = KernelFile.Fields(KernelFile.Text("/etc/os-release"), '=');
        var booted = KernelFile.Fields(KernelFile.Text("/proc/stat"), ' ').GetValueOrDefault("btime", "");
        var id = release.GetValueOrDefault("ID", "");
        json.WriteStartObject("Host");
        json.WriteString("hostname", Environment.MachineName);
        json.WriteNumber("uptime", (long)KernelFile.Number(KernelFile.Text("/proc/uptime")));
        json.WriteNumber("bootTime", (long)KernelFile.Number(booted));
        json.WriteNumber(
            "procs",
            KernelFile.Entries("/proc").Count(static path => char.IsDigit(path["/proc/".Length]))
        );
        json.WriteString("os", GoPlatform.OS);
        json.WriteString("platform", id);
        json.WriteString("platformFamily", release.GetValueOrDefault("ID_LIKE", id));
        json.WriteString("platformVersion", release.GetValueOrDefault("VERSION_ID", ""));
        json.WriteString("kernelVersion", KernelFile.Text("/proc/sys/kernel/osrelease"));
        json.WriteString("kernelArch", RuntimeInformation.OSArchitecture == Architecture.X64 ? "x86_64" : "aarch64");
        json.WriteString("virtualizationSystem", "");
        json.WriteString("virtualizationRole", "");
        json.WriteString("hostId", MachineId.Find());
        json.WriteEndObject();
    }

    private static void WriteDisk(Utf8JsonWriter json)
    {
        json.WriteStartObject("Disk");
        json.WriteString("path", DiskPath);
        json.WriteString("fstype", new DriveInfo(DiskPath).DriveFormat);
        if (DiskUsage.Read(DiskPath) is { } disk)
        {
            json.WriteNumber("total", disk.BytesTotal);
            json.WriteNumber("free", disk.BytesAvailable);
            json.WriteNumber("used", disk.BytesUsed);
            json.WriteNumber("usedPercent", disk.PercentUsed);
            json.WriteNumber("inodesTotal", disk.Files);
            json.WriteNumber("inodesUsed", disk.Files - disk.FilesFree);
            json.WriteNumber("inodesFree", disk.FilesFree);
            json.WriteNumber("inodesUsedPercent", disk.PercentOfFiles);
        }

        json.WriteEndObject();
    }

    private static double Percent(double part, double whole) => whole > 0 ? part / whole * 100 : 0;
}
