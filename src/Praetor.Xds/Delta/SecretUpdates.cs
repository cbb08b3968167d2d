using Praetor.Xds.Resources;
using Praetor.Xds.Secrets;

namespace Praetor.Xds.Delta;

/// <summary>
/// Decides which secrets a stream sends next. A secret is never removed, because Envoy would keep using it. Envoy unsubscribes
/// when it no longer needs a secret. Pure.
/// </summary>
/// <param name="subscription">The proxy's subscription to secrets.</param>
/// <param name="rejected">The secrets that the proxy has rejected.</param>
/// <param name="mayAddPeers">Whether the proxy has the intentions for all peers that the secrets trust.</param>
internal sealed class SecretUpdates(Subscription subscription, RejectedSecrets rejected, bool mayAddPeers)
{
    /// <summary>Returns the update to send and marks it as pending. Returns null if no update is due.</summary>
    public Update? TakeDue(IReadOnlyDictionary<string, XdsResource> secrets, bool isPartial, Func<string> nextNonce)
    {
        var offer = (IsSentWhenEmpty: false, IsPartial: isPartial);
        var waiting = new List<XdsResource>();
        var due = subscription.TakeDue(secrets, removes: false, kept: null, offer, nextNonce, IsHeldBack);
        if (due is null && waiting.Count > 0)
        {
            // Only the new peers wait. A removed peer or a new root certificate must not depend on the listeners.
            var narrowed = waiting.ToDictionary(static it => it.Name, WithoutNewPeers, StringComparer.Ordinal);
            due = subscription.TakeDue(narrowed, removes: false, kept: null, offer, nextNonce);
        }

        if (due is not null || rejected.Reason is null)
        {
            return due;
        }

        rejected.Forget(name => !subscription.Wants(name) || (!isPartial && !secrets.ContainsKey(name)));
        if (rejected.TakeDue(secrets) is not { } again)
        {
            return null;
        }

        var alone = new Dictionary<string, XdsResource> { [again.Name] = again };
        return subscription.TakeDue(alone, removes: false, kept: null, offer, nextNonce);

        bool IsHeldBack(XdsResource secret)
        {
            if (rejected.Contains(secret.Name))
            {
                return true;
            }

            if (!MustWait(secret))
            {
                return false;
            }

            waiting.Add(secret);
            return true;
        }
    }

    // Only a secret with a trust has peers in its version, and only such a secret waits.
    private XdsResource WithoutNewPeers(XdsResource secret) =>
        secret.Trust!.WithoutNewPeers(secret, SecretVersion.Parse(subscription.FindVersion(secret.Name) ?? ""));

    /// <summary>A rejected secret does not wait, because Envoy rejects its listeners until it is replaced.</summary>
    private bool MustWait(XdsResource secret) =>
        !mayAddPeers
        && subscription.FindVersion(secret.Name) is { Length: > 0 } held
        && SecretVersion.Parse(secret.Version).TrustsMoreThan(SecretVersion.Parse(held));
}
