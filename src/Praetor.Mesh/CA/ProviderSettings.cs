using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Mesh.CA;

/// <summary>
/// Parses and validates the settings of the built-in CA provider, and the settings that all providers share. It uses
/// Consul's defaults and error texts.
/// </summary>
public static class ProviderSettings
{
    /// <summary>The name of the built-in provider.</summary>
    public const string BuiltIn = "consul";

    /// <summary>
    /// The name of the provider that keeps its keys in Vault, and has <see cref="VaultSettings"/> too.
    /// </summary>
    public const string Vault = "vault";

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

    /// <summary>
    /// Parses and validates the settings. Unknown keys are ignored, including all keys in snake case.
    /// </summary>
    public static RpcResult<CAProviderConfig> Parse(CAConfiguration configuration)
    {
        var name = GoQuote.Quote(configuration.Provider);
        var rejection = configuration.Provider switch
        {
            BuiltIn => null,
            Vault => VaultSettings.Parse(configuration).Error,
            "aws-pca" => RpcError.Invalid(
                $"could not initialize provider: Praetor does not have the CA provider {name}"
            ),
            _ => RpcError.Invalid($"could not initialize provider: unknown CA provider {name}"),
        };
        if (rejection is not null)
        {
            return rejection;
        }

        var settings = WeakDecoder.Read<CAProviderConfig>(
            UntypedValue.ToObject([.. Defaults, .. NormalizeKeys(configuration)]),
            out var errors
        );
        return Checked(
            configuration.Provider == BuiltIn
                ? settings
                : settings with
                {
                    PrivateKey = "",
                    RootCert = "",
                    DisableCrossSigning = false,
                },
            errors,
            Validate
        );
    }

    /// <summary>
    /// Returns an error text if one valid configuration cannot replace another, and otherwise null. Changing the key
    /// settings needs a new root path, because Vault would keep its existing root certificate.
    /// </summary>
    public static string? ValidateChange(CAConfiguration stored, CAConfiguration wanted)
    {
        var keys = UntypedValue.ToObject(NormalizeKeys(wanted));
        WeakDecoder.Read<CAProviderConfig>(keys, out var common);
        WeakDecoder.Read<VaultConfig>(keys, out var vault);
        if ((common.SpellingConflict ?? vault.SpellingConflict) is { } conflict)
        {
            return $"error decoding config: {conflict}";
        }

        if (
            (stored.Provider, wanted.Provider) != (Vault, Vault)
            || !Parse(stored).TryGet(out var old, out _)
            || !Parse(wanted).TryGet(out var next, out _)
            || VaultSettings.Parse(stored).Value.RootPKIPath != VaultSettings.Parse(wanted).Value.RootPKIPath
        )
        {
            return null;
        }

        var field =
            old.PrivateKeyType != "ec" && old.PrivateKeyType != next.PrivateKeyType ? nameof(old.PrivateKeyType)
            : old.PrivateKeyBits != 256 && old.PrivateKeyBits != next.PrivateKeyBits ? nameof(old.PrivateKeyBits)
            : null;
        return field is null
            ? null
            : $"new configuration is incompatible with previous configuration: cannot update the {field} field without changing RootPKIPath";
    }

    /// <summary>
    /// Returns the ID of the record that holds the provider's key. A new ID causes a rotation. It must be computed as
    /// Consul does, or a Consul leader would create another root certificate.
    /// </summary>
    public static string ComputeStateId(CAProviderConfig settings, bool isPrimary) =>
        ComputeHash(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{settings.PrivateKey},{settings.RootCert},{settings.PrivateKeyType},{settings.PrivateKeyBits},{FormatBoolean(isPrimary)}"
            )
        );

    /// <summary>
    /// The IDs under which the provider's record may be stored: the current ID, then the IDs of older Consul releases.
    /// </summary>
    public static IEnumerable<string> ListStateIds(CAProviderConfig settings, bool isPrimary)
    {
        yield return ComputeStateId(settings, isPrimary);
        yield return ComputeHash($"{settings.PrivateKey},{settings.RootCert},{FormatBoolean(isPrimary)}");
        yield return $"{settings.PrivateKey},{settings.RootCert}";
    }

    internal static IEnumerable<KeyValuePair<string, object?>> NormalizeKeys(CAConfiguration configuration) =>
        (configuration.Config ?? new SortedList<string, object?>())
            .Where(static pair => !pair.Key.Contains('_', StringComparison.Ordinal))
            .Select(static pair =>
                NameCase.Same(pair.Key, nameof(VaultConfig.AuthMethod)) ? pair : WithoutContent(pair)
            );

    /// <summary>Returns the settings, or the error from decoding or validating them.</summary>
    internal static RpcResult<T> Checked<T>(T settings, DecodeErrors errors, Func<T, string?> faultOf)
    {
        var fault = errors.WrongValuesText is { Length: > 0 } wrong
            ? $"error decoding config: {wrong}"
            : faultOf(settings);
        if (fault is not null)
        {
            return RpcError.Invalid($"error configuring provider: {fault}");
        }

        return settings;
    }

    /// <summary>
    /// Empties a list or a map. The decoder's error would quote its content, which could be a private key.
    /// </summary>
    private static KeyValuePair<string, object?> WithoutContent(KeyValuePair<string, object?> pair) =>
        pair.Value is IReadOnlyDictionary<string, object?> or IReadOnlyList<object?>
            ? new(pair.Key, new SortedList<string, object?>())
            : pair;

    private static string? Validate(CAProviderConfig settings) =>
        settings is { PrivateKey: "", RootCert: not "" } ? "must provide a private key when providing a root cert"
        : settings.SkipValidate ? null
        : ValidateLifetimes(settings) ?? ValidateKey(settings);

    private static string? ValidateLifetimes(CAProviderConfig settings)
    {
        var (root, intermediate, leaf) = (settings.RootCertTTL, settings.IntermediateCertTTL, settings.LeafCertTTL);
        if (root < intermediate)
        {
            return $"root cert TTL is set and is not greater than intermediate cert ttl. root cert ttl: {root}, intermediate cert ttl: {intermediate}";
        }

        if (leaf < LeafTtlMin)
        {
            return $"leaf cert TTL must be greater or equal than {LeafTtlMin}";
        }

        if (leaf > LeafTtlMax)
        {
            return $"leaf cert TTL must be less than {LeafTtlMax}";
        }

        if (intermediate < IntermediateTtlMin)
        {
            return "Intermediate Cert TTL must be greater or equal than 3h";
        }

        var least = new GoDuration(3 * leaf.Nanoseconds);
        if (intermediate < least)
        {
            return $"Intermediate Cert TTL must be greater or equal than 3 * LeafCertTTL (>={least}).";
        }

        return null;
    }

    private static string? ValidateKey(CAProviderConfig settings) =>
        (settings.PrivateKeyType, settings.PrivateKeyBits) switch
        {
            ("ec", 224 or 256 or 384 or 521) or ("rsa", 2048 or 4096) => null,
            ("ec", _) => "EC key length must be one of (224, 256, 384, 521) bits",
            ("rsa", _) => "RSA key length must be 2048 or 4096 bits",
            _ => "private key type must be either 'ec' or 'rsa'",
        };

    private static string ComputeHash(string text) => ColonHex.Format(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private static string FormatBoolean(bool truth) => truth ? "true" : "false";
}
