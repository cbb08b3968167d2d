using System.Net;
using Praetor.Cli.Hosts;
using Praetor.Cli.Running;

namespace Praetor.Cli.Resolver;

/// <summary>
/// Makes systemd-resolved or dnsmasq forward the cluster's domain to the agent. It writes files of its own, and adds
/// two lines to resolv.conf, so that it can undo everything without a copy of the old state.
/// </summary>
internal sealed class HostResolver(HostSystem host)
{
    private const string Resolved = "systemd-resolved";
    private const string Dnsmasq = "dnsmasq";
    private const string ResolvedFile = "/etc/systemd/resolved.conf.d/praetor.conf";
    private const string DnsmasqFile = "/etc/dnsmasq.d/praetor.conf";
    private const string ResolvConf = "/etc/resolv.conf";
    private const string Notice = "# Added by `praetor resolver enable`. To undo it, run `praetor resolver disable`.\n";

    // dnsmasq skips its own address in resolv.conf, and forwards other names to the remaining name servers.
    private const string OwnNameServer = Notice + "nameserver 127.0.0.1\n";

    // If the files are right but a lookup fails, the resolver may not have read them yet, and needs a restart.
    private bool _resolvedBefore;

    /// <summary>How long a lookup may fail. A new agent needs a moment to get its DNS token.</summary>
    public TimeSpan LookupTimeMax { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>Configures the resolver, and verifies the result with a lookup.</summary>
    /// <exception cref="CommandException">
    /// A step has failed. The message says whether the changes were undone.
    /// </exception>
    public Task<CommandOutcome> EnableAsync(string domain, IPEndPoint agent, CancellationToken cancellationToken) =>
        Rollback.RunAsync(
            async rollback =>
            {
                host.RequireRoot("change the resolver");
                var name = $"consul.service.{domain}";
                _resolvedBefore = await ResolvesAsync(name);
                var report = await ConfigureAsync(domain, agent, rollback);
                if (!rollback.HasSteps)
                {
                    return CommandOutcome.Unchanged($"this host already resolves {name}.");
                }

                return await host.WaitUntilAsync(() => ResolvesAsync(name), LookupTimeMax, cancellationToken)
                    ? CommandOutcome.Changed(
                        $"{report}\nThis host now resolves {name}. To undo the change, run `praetor resolver disable`."
                    )
                    : throw new CommandException(
                        $"The host could not resolve {name} with the new configuration. Check the agent with `praetor status`, and with `dig @{agent.Address} -p {agent.Port} {name}`."
                    );
            },
            "praetor resolver disable"
        );

    /// <summary>Removes what <see cref="EnableAsync"/> has added; false if there was nothing.</summary>
    public async Task<bool> DisableAsync()
    {
        host.RequireRoot("change the resolver");
        var hadChanges = false;
        if (host.Read(ResolvConf) is { } text && text.Contains(OwnNameServer, StringComparison.Ordinal))
        {
            host.Write(ResolvConf, WithoutOwnLines(text));
            hadChanges = true;
        }

        foreach (var (service, file) in new[] { (Resolved, ResolvedFile), (Dnsmasq, DnsmasqFile) })
        {
            if (host.Exists(file))
            {
                host.Write(file, text: null);
                await host.SystemctlAsync("try-restart", service);
                hadChanges = true;
            }
        }

        return hadChanges;
    }

    private static string WithoutOwnLines(string resolvConf) =>
        resolvConf.Replace(OwnNameServer, "", StringComparison.Ordinal);

    private async Task<string> ConfigureAsync(string domain, IPEndPoint agent, Rollback rollback)
    {
        if (await IsActiveAsync(Resolved))
        {
            await RejectOtherGlobalServersAsync(agent);
            await ReplaceAsync(Resolved, ResolvedFile, $"[Resolve]\nDNS={agent}\nDomains=~{domain}\n", rollback);
            return $"Wrote {ResolvedFile}, and restarted {Resolved}.";
        }

        return await IsActiveAsync(Dnsmasq)
            ? await ConfigureDnsmasqAsync($"server=/{domain}/{agent.Address}#{agent.Port}\n", rollback)
            : throw new CommandException(
                $"Neither {Resolved} nor {Dnsmasq} is running. Install and start one of them. For other resolvers, see docs/howto/resolve-consul-names.md."
            );
    }

    private async Task<bool> IsActiveAsync(string service) =>
        (await host.RunAsync(["systemctl", "is-active", service])).Fault is null;

    /// <summary>systemd-resolved treats all global servers as equal, and would ask the others too.</summary>
    private async Task RejectOtherGlobalServersAsync(IPEndPoint agent)
    {
        var servers = (await host.RunAsync(["resolvectl", "dns"]))
            .Output.Split('\n')
            .Where(static line => line.StartsWith("Global:", StringComparison.Ordinal))
            .SelectMany(static line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries).Skip(1));
        var own = host.Read(ResolvedFile) ?? "";
        if (
            servers.FirstOrDefault(it => it != $"{agent}" && !own.Contains($"DNS={it}\n", StringComparison.Ordinal)) is
            { } other
        )
        {
            throw new CommandException(
                $"{Resolved} has the global DNS server {other}, and would send queries for services to that server too. Assign that server to a network interface instead, or use {Dnsmasq}."
            );
        }
    }

    private async Task<string> ConfigureDnsmasqAsync(string forwarding, Rollback rollback)
    {
        var before = host.Read(ResolvConf);
        var original = WithoutOwnLines(before ?? "");
        var report = $"Wrote {DnsmasqFile}, and restarted {Dnsmasq}.";
        if (FindFirstNameServer(original) is "127.0.0.1" or "::1")
        {
            // This dnsmasq is already in use, perhaps also by other hosts, so its addresses must stay.
            await ReplaceAsync(Dnsmasq, DnsmasqFile, forwarding, rollback);
            return $"{report} Every host that can query this {Dnsmasq} can look up services.";
        }

        if (host.IsLink(ResolvConf))
        {
            throw new CommandException(
                $"Another program manages {ResolvConf}, which is a link. Make 127.0.0.1 the first name server in that program, and run this command again."
            );
        }

        // By default, dnsmasq would let the whole subnet read the catalog.
        await ReplaceAsync(Dnsmasq, DnsmasqFile, $"listen-address=127.0.0.1\nbind-interfaces\n{forwarding}", rollback);
        if (before != OwnNameServer + original)
        {
            rollback.Add(() =>
            {
                if (host.Read(ResolvConf) != before)
                {
                    host.Write(ResolvConf, before);
                }

                return Task.CompletedTask;
            });
            host.Write(ResolvConf, OwnNameServer + original);
        }

        return $"{report} It listens on 127.0.0.1, which is now the first name server in {ResolvConf}.";
    }

    private static string? FindFirstNameServer(string resolvConf) =>
        resolvConf
            .Split('\n')
            .Select(static line => line.Split([' ', '\t', '\r'], StringSplitOptions.RemoveEmptyEntries))
            .FirstOrDefault(static words => words is ["nameserver", _, ..])
            ?[1];

    private async Task ReplaceAsync(string service, string file, string settings, Rollback rollback)
    {
        var before = host.Read(file);
        if (_resolvedBefore && before == Notice + settings)
        {
            return;
        }

        rollback.Add(() => ApplyAsync(before));
        await ApplyAsync(Notice + settings);

        async Task ApplyAsync(string? text)
        {
            host.Write(file, text);
            await host.SystemctlAsync("restart", service);
        }
    }

    // The lookup runs in a new process, which reads the new configuration as any other program would.
    private async Task<bool> ResolvesAsync(string name) =>
        (await host.RunAsync(["getent", "hosts", name])).Fault is null;
}
