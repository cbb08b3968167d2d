namespace Praetor.Foundation.Limits;

/// <summary>What a client of the <see cref="FairQueue"/> has used in one period.</summary>
/// <param name="RequestsPerSecond">All requests count, including vital and rejected ones.</param>
/// <param name="Processors">How many slots the client has occupied on average.</param>
public sealed record ClientUse(double RequestsPerSecond, double Processors)
{
    public static ClientUse None { get; } = new(0, 0);
}
