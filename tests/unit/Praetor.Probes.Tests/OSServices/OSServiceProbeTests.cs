using System.Runtime.Versioning;
using Praetor.Agent.Checks;
using Praetor.Model.Catalog;
using Praetor.Model.Services;
using Praetor.Probes.OSServices;
using Xunit;

namespace Praetor.Probes.Tests.OSServices;

[UnsupportedOSPlatform("windows")]
public sealed class OSServiceProbeTests
{
    [Theory]
    [InlineData("loaded", "active", HealthStatus.Passing, "Service \"web\" is healthy")]
    [InlineData("loaded", "reloading", HealthStatus.Passing, "Service \"web\" is healthy")]
    [InlineData("loaded", "activating", HealthStatus.Warning, "Service \"web\" is activating")]
    [InlineData("loaded", "failed", HealthStatus.Critical, "Service \"web\" is failed")]
    [InlineData("masked", "inactive", HealthStatus.Critical, "Service \"web\" is inactive")]
    [InlineData("not-found", "inactive", HealthStatus.Critical, "Service \"web\" does not exist")]
    public void State_of_the_systemd_unit_decides_the_status(
        string load,
        string active,
        string status,
        string output
    ) =>
        Assert.Equal(
            new ProbeResult(status, output),
            new Systemd("systemctl").ToResult("web", 0, $"LoadState={load}\nActiveState={active}\n")
        );

    /// <summary>Bug: the agent did not start if /proc was mounted with hidepid.</summary>
    [Fact]
    public void Host_whose_first_process_is_hidden_has_no_init_system()
    {
        var root = Directory.CreateTempSubdirectory("praetor-root-");
        root.CreateSubdirectory("etc/init.d");

        var found = InitSystem.Detect(root.FullName);

        root.Delete(recursive: true);
        Assert.Null(found);
    }

    [Theory]
    [InlineData("exit 0", HealthStatus.Passing, "Service \"web\" is healthy")]
    [InlineData("exit 3", HealthStatus.Critical, "Service \"web\" is not running")]
    [InlineData("echo $1 unknown; exit 4", HealthStatus.Critical, "status unknown\n")]
    public async Task The_status_of_an_init_script_decides(string script, string status, string output)
    {
        var directory = Directory.CreateTempSubdirectory().FullName;
        try
        {
            var file = Path.Join(directory, "web");
            await File.WriteAllTextAsync(file, $"#!/bin/sh\n{script}\n");
            File.SetUnixFileMode(file, UnixFileMode.UserRead | UnixFileMode.UserExecute);
            var probe = new OSServiceProbe(TimeProvider.System, new InitScripts(directory));
            // A name cannot lead out of the directory.
            foreach (var name in new[] { "web", "../../web" })
            {
                var result = await Probing.RunAsync(probe, new CheckType { OSService = name });
                Assert.Equal((status, output.Replace("\"web\"", $"\"{name}\"", StringComparison.Ordinal)), result);
            }
        }
        finally
        {
            Directory.Delete(directory, recursive: true);
        }
    }
}
