using System.Globalization;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Keyrings;
using Praetor.RestClient;

namespace Praetor.Cli.Operators;

/// <summary>Manages the keys of encrypted gossip: <c>keyring</c>.</summary>
internal sealed class KeyringCommand : ApiCommand
{
    private const int RelayFactorMax = 5;

    private readonly GoFlag<bool> _list;
    private readonly GoFlag<bool> _listPrimary;
    private readonly GoFlag<string> _install;
    private readonly GoFlag<string> _use;
    private readonly GoFlag<string> _remove;
    private readonly GoFlag<bool> _rotate;
    private readonly GoFlag<long> _relayFactor;
    private readonly GoFlag<bool> _localOnly;

    public KeyringCommand()
        : base(HttpFlagKinds.Client)
    {
        _install = Flags.AddString(
            "install",
            "",
            "Installs this key on all members, so that they can decrypt messages that use it."
        );
        _list = Flags.AddBool("list", false, "Lists the keys, and how many members have each.");
        _listPrimary = Flags.AddBool(
            "list-primary",
            false,
            "Lists the primary keys, with which messages are encrypted."
        );
        _localOnly = Flags.AddBool(
            "local-only",
            false,
            "Lists only the keys of the local datacenter's LAN gossip pool."
        );
        _relayFactor = Flags.AddInteger(
            "relay-factor",
            0,
            "Each member also relays its response through this number of other members, from 0 to 5. The default "
                + "is 0."
        );
        _remove = Flags.AddString("remove", "", "Removes this key, which must not be the primary one.");
        _rotate = Flags.AddBool(
            "rotate",
            false,
            "Generates a key, installs it, makes it the primary key, and removes all other keys. Fails if another "
                + "rotation is running."
        );
        _use = Flags.AddString(
            "use",
            "",
            "Makes this installed key the primary key, which encrypts outgoing messages."
        );
    }

    protected override string Usage => "praetor keyring [options]";

    protected override string Description =>
        """
            Lists and changes the gossip encryption keys in the LAN and WAN pools. Pass
            one action at a time. To replace all keys with a new random key, run:

                $ praetor keyring -rotate

            To choose the new key yourself, install it, make it the primary key, and then
            remove the old key.

                $ praetor keyring -install "$NEW_KEY"
                $ praetor keyring -use "$NEW_KEY"
                $ praetor keyring -remove "$OLD_KEY"
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var actions =
            (_list.Value ? 1 : 0)
            + (_listPrimary.Value ? 1 : 0)
            + (_rotate.Value ? 1 : 0)
            + (_install.Value.Length > 0 ? 1 : 0)
            + (_use.Value.Length > 0 ? 1 : 0)
            + (_remove.Value.Length > 0 ? 1 : 0);
        if (actions == 0)
        {
            context.Error.Write(context.Named(Help));
            return Task.FromResult(ExitCodes.Failure);
        }

        if (actions > 1)
        {
            return Task.FromResult(Fail(context, "Only a single action is allowed"));
        }

        if (_relayFactor.Value is < 0 or > RelayFactorMax)
        {
            return Task.FromResult(Fail(context, "Error parsing relay factor: Relay factor must be in range: [0, 5]"));
        }

        if (_localOnly.Value && !_list.Value && !_listPrimary.Value)
        {
            return Task.FromResult(
                Fail(context, "Error validating local-only: local-only can only be set for list requests")
            );
        }

        return RequestAsync(
            context,
            "error",
            async client =>
            {
                await ActAsync(context, client, cancellationToken);
                return ExitCodes.Success;
            }
        );
    }

    private async Task ActAsync(CommandContext context, ApiClient client, CancellationToken cancellationToken)
    {
        var keyring = client.Keyring;
        var relays = (int)_relayFactor.Value;
        if (_rotate.Value)
        {
            await new KeyRotation(context, keyring, relays)
                .RunAsync(cancellationToken)
                .OrFailAsync("The rotation is incomplete. Remove the cause, and run the command again");
        }
        else if (_install.Value.Length > 0)
        {
            context.Output.WriteLine("==> Installing new gossip encryption key...");
            await keyring.InstallAsync(_install.Value, relays, cancellationToken);
        }
        else if (_use.Value.Length > 0)
        {
            context.Output.WriteLine("==> Changing primary gossip encryption key...");
            await keyring.UseAsync(_use.Value, relays, cancellationToken);
        }
        else if (_remove.Value.Length > 0)
        {
            context.Output.WriteLine("==> Removing gossip encryption key...");
            await keyring.RemoveAsync(_remove.Value, relays, cancellationToken);
        }
        else
        {
            var which = _listPrimary.Value ? "primary encryption" : "encryption";
            context.Output.WriteLine($"==> Gathering installed {which} keys...");
            foreach (var pool in await keyring.ListAsync(_localOnly.Value, relays, cancellationToken))
            {
                Write(context, pool);
            }
        }
    }

    private void Write(CommandContext context, KeyringResponse pool)
    {
        context.Output.WriteLine("");
        context.Output.WriteLine($"{pool.PoolName()}:");
        foreach (var (node, message) in pool.Messages ?? new SortedList<string, string>())
        {
            context.Output.WriteLine($"  ===> {node}: {message}");
        }

        foreach (
            var (key, count) in (_listPrimary.Value ? pool.PrimaryKeys : pool.Keys) ?? new SortedList<string, int>()
        )
        {
            context.Output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"  {key} [{count}/{pool.NumNodes}]"));
        }
    }
}
