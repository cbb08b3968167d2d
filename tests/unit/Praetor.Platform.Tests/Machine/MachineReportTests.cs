using System.Text.Json;
using System.Text.Json.Nodes;
using Praetor.Platform.Machine;
using Xunit;

namespace Praetor.Platform.Tests.Machine;

public sealed class MachineReportTests
{
    [Fact]
    public void The_report_describes_this_host()
    {
        using var buffer = new MemoryStream();
        using (var json = new Utf8JsonWriter(buffer))
        {
            MachineReport.Write(json, DateTimeOffset.UnixEpoch.AddSeconds(1));
        }

        var report = JsonNode.Parse(buffer.ToArray())!;

        Assert.Equal(
            ["Memory", "CPU", "Host", "Disk", "CollectionTime", "Errors"],
            report.AsObject().Select(static member => member.Key)
        );
        Assert.Equal(1_000_000_000, report["CollectionTime"]!.GetValue<long>());
        Assert.Equal(Environment.MachineName, report["Host"]!["hostname"]!.GetValue<string>());
        Assert.True(report["Host"]!["bootTime"]!.GetValue<long>() > 0);
        Assert.InRange(report["Memory"]!["usedPercent"]!.GetValue<double>(), 0.01, 100);
        Assert.Equal(new DriveInfo("/").TotalSize, report["Disk"]!["total"]!.GetValue<long>());
        Assert.NotEmpty(report["CPU"]!.AsArray());
    }
}
