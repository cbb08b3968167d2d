using System.Globalization;
using Praetor.ProxyBench;

// Praetor.ProxyBench EXECUTABLE PLOT.svg [PROXIES...]: see bench/README.md.
if (args is not [var binary, var plot, .. var sizes])
{
    await Console.Error.WriteLineAsync("usage: Praetor.ProxyBench EXECUTABLE PLOT.svg [PROXIES...]");
    return 2;
}

CultureInfo.DefaultThreadCurrentCulture = CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
var curves = new List<double[]>();
foreach (
    var size in sizes.Length > 0 ? sizes.Select(static it => int.Parse(it, CultureInfo.InvariantCulture)) : [500, 5000]
)
{
    await using var mesh = new SimulatedMesh(Path.GetFullPath(binary), size);
    curves.Add(await mesh.MeasureAsync());
}

await File.WriteAllTextAsync(plot, Plot.Of(curves));
return 0;
