namespace Praetor.ProxyBench;

/// <summary>Draws the share of the proxies that have a change over the time since its write.</summary>
internal static class Plot
{
    private static readonly string[] Colors = ["#1f77b4", "#d62728", "#2ca02c"];

    /// <param name="curves">For each size, the sorted milliseconds of its proxies.</param>
    public static string RenderSvg(IReadOnlyList<double[]> curves)
    {
        var longest = curves.Max(static it => it[^1]);
        var lines = curves.Select(
            (times, at) =>
            {
                var points = times.Select(
                    (time, rank) => $"{60 + (520 * time / longest):F1},{280 - (260.0 * (rank + 1) / times.Length):F1}"
                );
                var color = Colors[at % Colors.Length];
                return $"""
                    <polyline fill="none" stroke="{color}" stroke-width="2" points="{string.Join(
                        ' ',
                        points.Distinct()
                    )}"/>
                    <text x="470" y="{220 + (18 * at)}" fill="{color}">{times.Length} proxies</text>
                    """;
            }
        );
        return $"""
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 620 330" font-family="sans-serif" font-size="13">
            <rect width="620" height="330" fill="white"/><path d="M60 20V280H580" fill="none" stroke="black"/>
            <text x="15" y="25">100 %</text><text x="45" y="295">0</text><text x="580" y="295" text-anchor="end">{longest:F0} ms</text>
            <text x="320" y="318" text-anchor="middle">Proxies that have a change of the service that all call</text>
            {string.Join('\n', lines)}
            </svg>

            """;
    }
}
