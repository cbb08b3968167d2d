using Praetor.Cli.Acl;
using Praetor.Cli.Agents;
using Praetor.Cli.Catalog;
using Praetor.Cli.ConfigEntries;
using Praetor.Cli.Connect;
using Praetor.Cli.Debugging;
using Praetor.Cli.Diagnosis;
using Praetor.Cli.Drains;
using Praetor.Cli.Exec;
using Praetor.Cli.Gateways;
using Praetor.Cli.Intentions;
using Praetor.Cli.Journal;
using Praetor.Cli.Kv;
using Praetor.Cli.Locks;
using Praetor.Cli.Login;
using Praetor.Cli.Machines;
using Praetor.Cli.Operators;
using Praetor.Cli.Peerings;
using Praetor.Cli.Resolver;
using Praetor.Cli.Running;
using Praetor.Cli.Services;
using Praetor.Cli.Sessions;
using Praetor.Cli.Settings;
using Praetor.Cli.Snapshots;
using Praetor.Cli.Teams;
using Praetor.Cli.Tls;
using Praetor.Cli.Troubleshooting;
using Praetor.Cli.Watches;

namespace Praetor.Cli;

/// <summary>All commands except those that run an agent: the executable adds these.</summary>
public static class Commands
{
    /// <summary>A table of these commands and others.</summary>
    public static CommandTable With(IEnumerable<CommandEntry> others)
    {
        CommandTable? table = null;
        CommandEntry Group(string name, string synopsis, string description) =>
            // The group reads the table only when it runs, and the table is complete then.
            new(name, synopsis, () => new CommandGroup(name, description, () => table!));

        table = new CommandTable([
            .. others,
            .. AclCommands.All(Group),
            .. CatalogCommands.All(Group),
            .. ConfigCommands.All(Group),
            .. ConnectCommands.All(Group),
            .. GatewayCommands.All(Group),
            .. IntentionCommands.All(Group),
            .. KvCommands.All(Group),
            .. MachineCommands.All(Group),
            .. OperatorCommands.All(Group),
            .. PeeringCommands.All(Group),
            .. ResolverCommands.All(Group),
            .. ServicesCommands.All(Group),
            .. SettingsCommands.All(Group),
            .. SnapshotCommands.All(Group),
            .. TeamCommands.All(Group),
            .. TlsCommands.All(Group),
            .. TroubleshootCommands.All(Group),
            new("debug", "Collects an agent's logs, metrics and profiles", () => new DebugCommand()),
            new("drain", "Takes an instance or a node out of service safely", () => new DrainCommand()),
            new("event", "Fires an event", () => new EventCommand()),
            new("exec", "Runs a command on other nodes", () => new ExecCommand()),
            new("force-leave", "Forces a failed member to leave", () => new ForceLeaveCommand()),
            new("health", "Lists failing checks, or the health of a service", () => new HealthCommand()),
            new("history", "Lists recent changes in the cluster", () => new HistoryCommand()),
            new("info", "Shows statistics about an agent", () => new InfoCommand()),
            new("join", "Makes an agent join a cluster", () => new JoinCommand()),
            new("keygen", "Generates a gossip encryption key", () => new KeygenCommand()),
            new("keyring", "Manages gossip encryption keys", () => new KeyringCommand()),
            new("leave", "Makes an agent leave its cluster and stop", () => new LeaveCommand()),
            new("lock", "Runs a command while holding a lock", () => new LockCommand()),
            new("locks", "Lists the locked keys and their holders", () => new LocksCommand()),
            new("login", "Gets a token from an auth method", () => new LoginCommand()),
            new("logout", "Deletes a token that a login created", () => new LogoutCommand()),
            new("maint", "Turns maintenance mode on or off", () => new MaintCommand()),
            new("members", "Lists the members of a cluster", () => new MembersCommand()),
            Group(
                "migrate",
                "Prepares a migration from Consul",
                "Prepares the migration of a Consul cluster to Praetor."
            ),
            new("monitor", "Shows the log of an agent", () => new MonitorCommand()),
            new("reload", "Reloads the configuration of an agent", () => new ReloadCommand()),
            new("rtt", "Estimates the round-trip time between nodes", () => new RttCommand()),
            Group("session", "Shows sessions", "Shows sessions. Clients use sessions to hold locks in the KV store."),
            new("session list", "Lists the sessions", () => new SessionListCommand()),
            new("status", "Checks a cluster for problems and suggests remedies", () => new StatusCommand()),
            new("top", "Lists the clients that cause the most load", () => new TopCommand()),
            new("version", "Shows the version", () => new VersionCommand()),
            new("watch", "Runs a command when watched data changes", () => new WatchCommand()),
        ]);
        return table;
    }
}
