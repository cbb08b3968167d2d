namespace Praetor.Agent.Local;

/// <summary>Limits the memory that the agent uses for the services and checks of tokens with limited rights. Only growth is refused. Pure.</summary>
/// <param name="memoryBytes">Of the machine or container.</param>
internal sealed class LocalQuota(long memoryBytes)
{
    // In a container of 1 GiB, 5,000 services with a check each.
    private long TokenBytesMax => memoryBytes / 12;

    // Two tokens at their limit leave room for others, and a server keeps most of its memory for its state and its requests.
    private long TotalBytesMax => memoryBytes / 5;

    /// <summary>Why an account has no room for a change; null if it has.</summary>
    public string? FaultOf(LocalView before, string account, LocalView after) =>
        after.Charges.Of(account) > Math.Max(TokenBytesMax, before.Charges.Of(account))
            ? TooLarge("this token", TokenBytesMax)
        : after.Charges.Total > Math.Max(TotalBytesMax, before.Charges.Total)
            ? TooLarge("all tokens with limited rights", TotalBytesMax)
        : null;

    private static string TooLarge(string owner, long bytesMax) =>
        $"The services and checks of {owner} would take more than {bytesMax} bytes, which needs an agent with more memory";
}
