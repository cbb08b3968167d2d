using System.Globalization;

namespace Praetor.Foundation.Backups;

/// <summary>
/// The names of backups, as Consul's snapshot agent has them: <c>consul-</c>, the nanoseconds since 1970, and
/// <c>.snap</c>. An encrypted backup ends in <c>.snap.age</c>, because Praetor 1.0 would delete it as a damaged snapshot.
/// </summary>
public static class BackupName
{
    private const string Prefix = "consul-";
    private const string Suffix = ".snap";
    private const string EncryptedSuffix = ".age";
    private const string IdentitySuffix = ".identity";

    public static string Format(DateTimeOffset taken, bool isEncrypted = false) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{Prefix}{(taken - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick:D19}{Suffix}"
        ) + (isEncrypted ? EncryptedSuffix : "");

    public static bool IsEncrypted(string name) => name.EndsWith(EncryptedSuffix, StringComparison.Ordinal);

    /// <summary>The name of the file that holds the cluster's encrypted identity beside a snapshot.</summary>
    public static string FormatIdentityName(string snapshot) => snapshot + IdentitySuffix;

    /// <summary>Like <see cref="ParseTime"/>, but also accepts the name of an identity file.</summary>
    public static DateTimeOffset? ParseAnyFileTime(string name) =>
        ParseTime(name.EndsWith(IdentitySuffix, StringComparison.Ordinal) ? name[..^IdentitySuffix.Length] : name);

    /// <summary>When the backup was taken; null for any other file, which is never deleted.</summary>
    public static DateTimeOffset? ParseTime(string name) =>
        ParseSnapshotTime(IsEncrypted(name) ? name[..^EncryptedSuffix.Length] : name);

    private static DateTimeOffset? ParseSnapshotTime(string name) =>
        name.StartsWith(Prefix, StringComparison.Ordinal)
        && name.EndsWith(Suffix, StringComparison.Ordinal)
        && name[Prefix.Length..^Suffix.Length] is { Length: 19 } digits
        && long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var nanoseconds)
            ? DateTimeOffset.UnixEpoch.AddTicks(nanoseconds / TimeSpan.NanosecondsPerTick)
            : null;
}
