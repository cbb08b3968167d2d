using Envoy.Config.Core.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Delta;

/// <summary>
/// Tracks the secrets of rejected responses until the proxy has accepted them. Each is sent again in a response of its own, so
/// that a bad secret does not hold back a good one. Pure.
/// </summary>
internal sealed class RejectedSecrets
{
    private readonly SortedDictionary<string, Attempt> _attempts = new(StringComparer.Ordinal);

    /// <summary>Why the proxy has rejected one of the secrets; null if it has accepted all of them.</summary>
    public string? Reason => _attempts.Count > 0 ? _attempts.First().Value.Reason : null;

    public bool Contains(string name) => _attempts.ContainsKey(name);

    /// <summary>Records the reply to a response. Returns whether the proxy has accepted a secret that it had rejected.</summary>
    /// <param name="names">The secrets in the response.</param>
    /// <param name="reason">Why the proxy has rejected the response; null for an acknowledgement.</param>
    public bool RecordReply(IReadOnlyList<string> names, string? reason)
    {
        if (reason is null)
        {
            var before = _attempts.Count;
            Forget(names.Contains);
            return _attempts.Count < before;
        }

        foreach (var name in names)
        {
            // The proxy does not say which of several secrets it rejects, nor whether it has applied the others.
            var attempt = _attempts.GetValueOrDefault(name) ?? new Attempt(reason, Count: 0, IsDue: names.Count > 1);
            _attempts[name] = attempt with { Reason = reason };
        }

        return false;
    }

    /// <summary>Makes each secret due once more. For example, its files may have appeared.</summary>
    public void Retry()
    {
        foreach (var (name, attempt) in _attempts.ToList())
        {
            _attempts[name] = attempt with { IsDue = true };
        }
    }

    /// <summary>Forgets the secrets that the proxy no longer needs.</summary>
    public void Forget(Func<string, bool> isUnused) =>
        _attempts.Keys.Where(isUnused).ToList().ForEach(name => _attempts.Remove(name));

    /// <summary>Returns the next secret to send again, which then counts as sent. Returns null if none is due.</summary>
    public XdsResource? TakeDue(IReadOnlyDictionary<string, XdsResource> secrets)
    {
        foreach (var (name, attempt) in _attempts)
        {
            if (attempt.IsDue && secrets.TryGetValue(name, out var secret))
            {
                _attempts[name] = attempt with { Count = attempt.Count + 1, IsDue = false };
                return secret
                    .Changed<Secret>(it => Pad(it, 1 + (attempt.Count % 2)), new RenderBudget(long.MaxValue))
                    .WithVersion(secret.Version);
            }
        }

        return null;
    }

    /// <summary>
    /// Changes the bytes of a secret, but not its meaning. Envoy acknowledges an exact copy of the secret that it has just
    /// rejected, and does not apply that copy.
    /// </summary>
    private static void Pad(Secret secret, int count)
    {
        if (secret.ValidationContext?.CustomValidatorConfig is { } custom)
        {
            var validator = custom.TypedConfig.Unpack<SPIFFECertValidatorConfig>();
            Pad(validator.TrustDomains[0].TrustBundle, count);
            custom.TypedConfig = Basics.Pack(validator);
        }
        else
        {
            Pad(secret.ValidationContext?.TrustedCa ?? secret.TlsCertificate.CertificateChain, count);
        }
    }

    private static void Pad(DataSource source, int count)
    {
        if (source.HasFilename)
        {
            var name = source.Filename.LastIndexOf('/') + 1;
            source.Filename = source.Filename.Insert(name, string.Concat(Enumerable.Repeat("./", count)));
        }
        else
        {
            source.InlineString += new string('\n', count);
        }
    }

    private sealed record Attempt(string Reason, int Count, bool IsDue);
}
