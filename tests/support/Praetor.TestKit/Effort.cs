namespace Praetor.TestKit;

/// <summary>How long tests search: a slice for each push, and the whole in <c>eng/test.sh full</c>.</summary>
public static class Effort
{
    /// <summary>Whether PRAETOR_TESTS is <c>full</c>.</summary>
    public static bool IsFull { get; } = Environment.GetEnvironmentVariable("PRAETOR_TESTS") == "full";
}
