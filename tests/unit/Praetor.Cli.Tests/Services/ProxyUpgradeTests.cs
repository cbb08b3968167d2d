using Praetor.Cli.Running;
using Praetor.Cli.Services;
using Praetor.Cli.Tests.Hosts;
using Xunit;

namespace Praetor.Cli.Tests.Services;

public sealed class ProxyUpgradeTests : IDisposable
{
    private const string Edge = "consul-gateway@edge.service";
    private const string Web = "consul-sidecar@web.service";

    private readonly TestHost _host = new();
    private readonly SortedDictionary<string, int> _mainProcesses = new() { [Edge] = 10, [Web] = 20 };
    private readonly List<string> _reloaded = [];

    public ProxyUpgradeTests() => Directory.CreateDirectory(SystemdDirectory);

    private string SystemdDirectory => $"{_host.System.Root}/run/systemd/system";

    [Fact]
    public async Task Host_without_systemd_is_referred_to_the_manual_steps()
    {
        Directory.Delete(SystemdDirectory);

        var failure = await Assert.ThrowsAsync<CommandException>(() => UpgradeAsync(processAfterReload: 21));

        Assert.Contains("run-the-built-in-proxy.md", failure.Message, StringComparison.Ordinal);
        Assert.Empty(_reloaded);
    }

    [Fact]
    public async Task Only_proxies_with_a_replaced_executable_are_reloaded()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Symbolic links need a privilege on Windows.");
        SetExecutable(10, "/usr/bin/praetor");
        SetExecutable(20, "/usr/bin/praetor (deleted)");

        await UpgradeAsync(processAfterReload: 21);

        Assert.Equal([Web], _reloaded);
    }

    [Theory]
    [InlineData(10)]
    [InlineData(0)]
    public async Task Upgrade_stops_at_the_first_proxy_without_a_new_process(int processAfterReload)
    {
        var failure = await Assert.ThrowsAsync<CommandException>(() => UpgradeAsync(processAfterReload));

        Assert.Contains($"journalctl -u {Edge}", failure.Message, StringComparison.Ordinal);
        Assert.Equal([Edge], _reloaded);
    }

    public void Dispose() => _host.Dispose();

    private void SetExecutable(int process, string path) =>
        File.CreateSymbolicLink(
            $"{Directory.CreateDirectory($"{_host.System.Root}/proc/{process}").FullName}/exe",
            path
        );

    private Task UpgradeAsync(int processAfterReload)
    {
        var system = _host.System with
        {
            RunAsync = it => Task.FromResult(new ProgramRun(Systemctl(it[1], it[^1]), null)),
        };
        var upgrade = new ProxyUpgrade(system, "/usr/bin/praetor") { HandoverTimeMax = TimeSpan.Zero };
        return upgrade.RunAsync(static _ => { }, TestContext.Current.CancellationToken);

        string Systemctl(string verb, string unit)
        {
            switch (verb)
            {
                case "reload":
                    _reloaded.Add(unit);
                    _mainProcesses[unit] = processAfterReload;
                    return "";
                case "show":
                    return $"{_mainProcesses[unit]}\n";
                default:
                    return string.Concat(
                        _mainProcesses.Keys.Select(static it => $"{it} loaded active running Praetor\n")
                    );
            }
        }
    }
}
