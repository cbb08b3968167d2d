using System.Security.Cryptography;
using Praetor.Cli.Running;
using Praetor.RestClient.Operators;

namespace Praetor.Cli.Operators;

/// <summary>
/// Replaces all gossip keys with a new key: <c>keyring -rotate</c>. A step fails unless every live member confirms it,
/// so the members can always decrypt each other's messages.
/// </summary>
/// <remarks>
/// Two overlapping rotations would remove each other's keys, so the new key itself serves as a lock. Unlike a lock in
/// the KV store, it covers all datacenters, and needs neither a leader nor a further permission.
/// <list type="number">
/// <item>A second key means that a rotation has begun. It was interrupted if the keys stay as they are.</item>
/// <item>The command installs its key, and then lists the keys. Of two commands, at least one sees the other's key.</item>
/// <item>The command uses its key only after it has seen no other new key. Otherwise it waits or withdraws.</item>
/// </list>
/// </remarks>
internal sealed class KeyRotation(CommandContext context, KeyringApi keyring, int relayFactor)
{
    private const int KeyBytes = 32;

    // A running rotation changes the keys every few seconds, even in a large pool. After these polls, which take 20
    // seconds, the other command counts as dead.
    private const int PollsMax = 10;
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);

    private const string Overlap =
        "Another key rotation is running, so this command has not rotated the key. "
        + "To check the result of the other rotation, run `praetor keyring -list`.";

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var old = await ListAsync(cancellationToken);
        if (old.Installed.Count > 1 && !await StayUnchangedAsync(old, cancellationToken))
        {
            throw new CommandException(Overlap);
        }

        var key = Convert.ToBase64String(RandomNumberGenerator.GetBytes(KeyBytes));
        context.Output.WriteLine("==> Installing new gossip encryption key...");
        await keyring.InstallAsync(key, relayFactor, cancellationToken);
        if (!await OutlastRivalsAsync(key, old, cancellationToken))
        {
            await keyring.RemoveAsync(key, relayFactor, cancellationToken);
            throw new CommandException(Overlap);
        }

        context.Output.WriteLine("==> Changing primary gossip encryption key...");
        await keyring.UseAsync(key, relayFactor, cancellationToken);
        context.Output.WriteLine("==> Removing old gossip encryption keys...");
        foreach (var each in old.Installed)
        {
            await keyring.RemoveAsync(each, relayFactor, cancellationToken);
        }

        context.Output.WriteLine(
            "Rotated the gossip key. For agents that are down or unreachable now, see docs/howto/encrypt-gossip.md."
        );
    }

    private async Task<bool> StayUnchangedAsync(Keys before, CancellationToken cancellationToken)
    {
        context.Output.WriteLine(
            "==> Several keys are installed. Waiting 20 seconds to see whether another rotation is running..."
        );
        for (var poll = 0; poll < PollsMax; poll++)
        {
            await Task.Delay(PollInterval, context.Clock, cancellationToken);
            var now = await ListAsync(cancellationToken);
            if (!now.Installed.SetEquals(before.Installed) || !now.Primary.SetEquals(before.Primary))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>
    /// Returns whether this command may use its key. If two commands see each other's key, the one with the higher key
    /// withdraws, and the other one waits for that.
    /// </summary>
    private async Task<bool> OutlastRivalsAsync(string key, Keys old, CancellationToken cancellationToken)
    {
        // The wait ends before a third command can take these rivals for dead.
        for (var poll = 0; poll < PollsMax / 2; poll++)
        {
            var now = await ListAsync(cancellationToken);
            var rivals = now.Installed.Where(it => it != key && !old.Installed.Contains(it)).ToList();
            if (rivals.Count == 0)
            {
                return true;
            }

            if (rivals.Exists(it => string.CompareOrdinal(it, key) < 0 || now.Primary.Contains(it)))
            {
                return false;
            }

            await Task.Delay(PollInterval, context.Clock, cancellationToken);
        }

        return false;
    }

    private async Task<Keys> ListAsync(CancellationToken cancellationToken)
    {
        var pools = await keyring.ListAsync(isLocalOnly: false, relayFactor, cancellationToken);
        return new Keys
        {
            Installed = new(pools.SelectMany(static it => it.Keys?.Keys ?? []), StringComparer.Ordinal),
            Primary = new(pools.SelectMany(static it => it.PrimaryKeys?.Keys ?? []), StringComparer.Ordinal),
        };
    }

    /// <summary>The keys that at least one member of any pool has installed, or encrypts with.</summary>
    private sealed class Keys
    {
        public required SortedSet<string> Installed { get; init; }

        public required SortedSet<string> Primary { get; init; }
    }
}
