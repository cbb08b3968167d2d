using System.Globalization;
using System.Text.Json;
using Praetor.Renderer.Queries;

namespace Praetor.Renderer.Vault;

/// <summary>
/// Decides when a secret is renewed or read again. Pure: <c>chance</c> is a random number from 0 to 1.
/// </summary>
/// <param name="DefaultLease">The lease duration that is assumed for a secret without a lease.</param>
/// <param name="Threshold">The share of a lease after which a secret that cannot be renewed is read again.</param>
internal sealed record LeaseTimes(TimeSpan DefaultLease, double Threshold)
{
    // Vault counts whole seconds. The longest pause is below the 49 days of .NET's timers.
    private static readonly TimeSpan PauseMin = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PauseMax = TimeSpan.FromDays(48);

    /// <summary>The lease duration of a response, or of the token in it. Zero if there is no lease.</summary>
    public static TimeSpan GetLease(JsonElement secret) => ReadSeconds(FindHolder(secret).At("lease_duration"));

    /// <summary>Whether the response's lease, or the token in it, can be renewed.</summary>
    public static bool IsRenewable(JsonElement secret) =>
        FindHolder(secret).At("renewable").ValueKind == JsonValueKind.True && GetLease(secret) > TimeSpan.Zero;

    /// <summary>
    /// Whether Vault granted less than the requested duration, which means that the lease is near its maximum TTL.
    /// </summary>
    public static bool IsEnding(TimeSpan requested, TimeSpan granted) =>
        granted <= TimeSpan.Zero || granted < requested - PauseMin;

    /// <summary>
    /// The time until the next renewal, which leaves a third of the lease for a new secret if it fails.
    /// </summary>
    public static TimeSpan UntilRenewal(TimeSpan lease) => Bounded(lease * 2 / 3);

    /// <summary>The time until a secret that is not renewed is read again.</summary>
    public TimeSpan UntilReading(JsonElement secret, DateTimeOffset now, double chance)
    {
        var (fields, lease) = (secret.At("data"), GetLease(secret));
        if (secret.At("lease_id").Text().Length == 0)
        {
            if (
                (!fields.At("rotation_period").IsAbsent() || !fields.At("rotation_schedule").IsAbsent())
                && !fields.At("ttl").IsAbsent()
            )
            {
                return Bounded(ReadSeconds(fields.At("ttl")) + PauseMin);
            }

            lease = ComputeLifetime(fields, now) ?? lease;
        }

        return UntilReading(lease == TimeSpan.Zero ? DefaultLease : lease, chance);
    }

    private static TimeSpan? ComputeLifetime(JsonElement fields, DateTimeOffset now)
    {
        if (!fields.At("certificate").IsAbsent() && ReadSeconds(fields.At("expiration")) is { Ticks: > 0 } end)
        {
            return end - (now - DateTimeOffset.UnixEpoch);
        }

        if (!fields.At("secret_id").IsAbsent() && ReadSeconds(fields.At("secret_id_ttl")) is { Ticks: > 0 } life)
        {
            return life;
        }

        return null;
    }

    /// <summary>
    /// Returns the threshold's fraction of the lease, with 5% jitter so that processes do not all read at once.
    /// </summary>
    public TimeSpan UntilReading(TimeSpan lease, double chance) =>
        Bounded(lease * Math.Clamp(Threshold + ((chance - 0.5) / 10), 0, 0.99));

    /// <summary>
    /// The time until the threshold's fraction of a certificate's lifetime has passed. Zero or negative after that.
    /// </summary>
    public TimeSpan UntilReplacement(DateTimeOffset notBefore, DateTimeOffset notAfter, DateTimeOffset now) =>
        notBefore + ((notAfter - notBefore) * Math.Clamp(Threshold, 0, 1)) - now;

    /// <summary>Clamps a pause, so that it neither floods Vault nor exceeds the range of a timer.</summary>
    public static TimeSpan Bounded(TimeSpan pause) =>
        TimeSpan.FromTicks(Math.Clamp(pause.Ticks, PauseMin.Ticks, PauseMax.Ticks));

    private static JsonElement FindHolder(JsonElement secret) =>
        secret.At("auth").IsAbsent() ? secret : secret.At("auth");

    // The fields of a key-value secret are the user's, and may be anything.
    private static TimeSpan ReadSeconds(JsonElement number) =>
        TimeSpan.FromSeconds(
            uint.TryParse(number.ToString(), CultureInfo.InvariantCulture, out var seconds) ? seconds : 0
        );
}
