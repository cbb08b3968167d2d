using Praetor.Cli.Hosts;
using Praetor.Cli.Running;

namespace Praetor.Cli.Services;

/// <summary>
/// Reloads the systemd units of the host's proxies. A reload makes a proxy hand its ports over to a new process, which
/// becomes the unit's main process only when it is ready.
/// </summary>
/// <param name="executable">The path of the installed executable, without links.</param>
internal sealed class ProxyUpgrade(HostSystem host, string executable)
{
    /// <summary>A new process gives up 30 seconds after it has found its agent.</summary>
    public TimeSpan HandoverTimeMax { get; init; } = TimeSpan.FromSeconds(60);

    /// <param name="report">Gets a line for each proxy that was upgraded.</param>
    /// <exception cref="CommandException">A handover has failed. The remaining proxies were not changed.</exception>
    public async Task<CommandOutcome> RunAsync(Action<string> report, CancellationToken cancellationToken)
    {
        host.RequireRoot("upgrade proxies");
        if (!host.HasSystemd)
        {
            throw new CommandException(
                "This host does not run systemd. To replace a proxy by hand, see \"Upgrade without refusing a "
                    + "connection\" in docs/howto/run-the-built-in-proxy.md."
            );
        }

        var table = await host.SystemctlAsync(
            "list-units",
            "--state=active",
            "--plain",
            "--full",
            "--no-legend",
            "consul-sidecar@*",
            "consul-gateway@*"
        );
        var rows = table.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        var outcome = CommandOutcome.Unchanged(
            rows.Length == 0
                ? "no sidecar or gateway is running under systemd on this host."
                : "all sidecars and gateways already run the installed executable."
        );
        foreach (var unit in rows.Select(static it => it.Split(' ')[0]))
        {
            // Linux appends " (deleted)" to the link when the executable has been replaced.
            var old = await ReadMainPidAsync(unit);
            if (host.ReadLinkTarget($"/proc/{old}/exe") != executable)
            {
                report(await UpgradeAsync(unit, old, cancellationToken));
                outcome = CommandOutcome.Changed();
            }
        }

        return outcome;
    }

    private async Task<string> UpgradeAsync(string unit, string old, CancellationToken cancellationToken)
    {
        await host.SystemctlAsync("reload", unit);
        return await host.WaitUntilAsync(IsReplacedAsync, HandoverTimeMax, cancellationToken)
            ? $"Upgraded {unit}."
            : throw new CommandException(
                $"The new process of {unit} has not become ready. To see why, run `journalctl -u {unit}`. Then run this command again."
            );

        async Task<bool> IsReplacedAsync() => await ReadMainPidAsync(unit) is not "0" and var now && now != old;
    }

    private async Task<string> ReadMainPidAsync(string unit) =>
        (await host.SystemctlAsync("show", "--value", "--property=MainPID", unit)).Trim();
}
