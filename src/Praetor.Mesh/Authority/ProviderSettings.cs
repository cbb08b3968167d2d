using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Mesh.Authority;

/// <summary>Reads and checks the configuration of the built-in provider, with Consul's defaults and error texts.</summary>
public static class ProviderSettings
{
    /// <summary>The name of the built-in provider.</summary>
    public const string BuiltIn = "consul";

    private static readonly GoDuration LeafTtlMin = GoDuration.From(TimeSpan.FromHours(1));
    private static readonly GoDuration LeafTtlMax = GoDuration.From(TimeSpan.FromDays(365));
    private static readonly GoDuration IntermediateTtlMin = GoDuration.From(TimeSpan.FromHours(3));

    private static readonly KeyValuePair<string, object?>[] Defaults =
    [
        new(nameof(CAProviderConfig.LeafCertTTL), "72h"),
        new(nameof(CAProviderConfig.IntermediateCertTTL), "8760h"),
        new(nameof(CAProviderConfig.RootCertTTL), "87600h"),
        new(nameof(CAProviderConfig.CSRMaxPerSecond), 50L),
        new(nameof(CAProviderConfig.PrivateKeyType), "ec"),
        new(nameof(CAProviderConfig.PrivateKeyBits), 256L),
    ];

    /// <summary>The settings of a configuration, or why they cannot be used. Unknown keys are ignored, also those in snake case.</summary>
    public static RpcResult<CAProviderConfig> Of(CAConfiguration configuration)
    {
        if (configuration.Provider != BuiltIn)
        {
            var name = GoQuote.Quote(configuration.Provider);
            return RpcError.Invalid(
                configuration.Provider is "vault" or "aws-pca"
                    ? $"could not initialize provider: Praetor does not have the CA provider {name} yet"
                    : $"could not initialize provider: unknown CA provider {name}"
            );
        }

        var given = (configuration.Config ?? new SortedList<string, object?>())
            .Where(static pair => !pair.Key.Contains('_', StringComparison.Ordinal))
            .Select(WithoutContent);
        var settings = WeakDecoder.Read<CAProviderConfig>(
            UntypedValue.ObjectOf([.. Defaults, .. given]),
            out var errors
        );
        var fault = errors.WrongValuesText is { Length: > 0 } wrong
            ? $"error decoding config: {wrong}"
            : FaultOf(settings);
        return fault is null ? settings : RpcError.Invalid($"error configuring provider: {fault}");
    }

    /// <summary>
    /// The ID of the record that holds the provider's key. A change of it is a rotation. It must be computed as Consul does, or a leader of
    /// Consul would make another root.
    /// </summary>
    public static string StateIdOf(CAProviderConfig settings, bool isPrimary) =>
        HashOf(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{settings.PrivateKey},{settings.RootCert},{settings.PrivateKeyType},{settings.PrivateKeyBits},{TextOf(isPrimary)}"
            )
        );

    /// <summary>The IDs under which the provider's record may be stored: that of today, then those of older releases of Consul.</summary>
    public static IReadOnlyList<string> StateIdsOf(CAProviderConfig settings, bool isPrimary) =>
        [
            StateIdOf(settings, isPrimary),
            HashOf($"{settings.PrivateKey},{settings.RootCert},{TextOf(isPrimary)}"),
            $"{settings.PrivateKey},{settings.RootCert}",
        ];

    /// <summary>The decoder quotes a value of the wrong type, which could be a key in a list or a map.</summary>
    private static KeyValuePair<string, object?> WithoutContent(KeyValuePair<string, object?> pair) =>
        pair.Value is IReadOnlyDictionary<string, object?> or IReadOnlyList<object?>
            ? new(pair.Key, new SortedList<string, object?>())
            : pair;

    private static string? FaultOf(CAProviderConfig settings) =>
        settings is { PrivateKey: "", RootCert: not "" } ? "must provide a private key when providing a root cert"
        : settings.SkipValidate ? null
        : FaultOfLifetimes(settings) ?? FaultOfKey(settings);

    private static string? FaultOfLifetimes(CAProviderConfig settings)
    {
        var (root, intermediate, leaf) = (settings.RootCertTTL, settings.IntermediateCertTTL, settings.LeafCertTTL);
        return root < intermediate
                ? $"root cert TTL is set and is not greater than intermediate cert ttl. root cert ttl: {root}, intermediate cert ttl: {intermediate}"
            : leaf < LeafTtlMin ? $"leaf cert TTL must be greater or equal than {LeafTtlMin}"
            : leaf > LeafTtlMax ? $"leaf cert TTL must be less than {LeafTtlMax}"
            : intermediate < IntermediateTtlMin ? "Intermediate Cert TTL must be greater or equal than 3h"
            : new GoDuration(3 * leaf.Nanoseconds) is var least && intermediate < least
                ? $"Intermediate Cert TTL must be greater or equal than 3 * LeafCertTTL (>={least})."
            : null;
    }

    private static string? FaultOfKey(CAProviderConfig settings) =>
        (settings.PrivateKeyType, settings.PrivateKeyBits) switch
        {
            ("ec", 224 or 256 or 384 or 521) or ("rsa", 2048 or 4096) => null,
            ("ec", _) => "EC key length must be one of (224, 256, 384, 521) bits",
            ("rsa", _) => "RSA key length must be 2048 or 4096 bits",
            _ => "private key type must be either 'ec' or 'rsa'",
        };

    private static string HashOf(string text) => ColonHex.Of(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private static string TextOf(bool truth) => truth ? "true" : "false";
}
