using System.Globalization;
using Praetor.ProxyBench;

// Praetor.ProxyBench [--transparent] EXECUTABLE PLOT.svg [PROXIES...]: see bench/README.md.
var isTransparent = args is ["--transparent", ..];
if (args[(isTransparent ? 1 : 0)..] is not [var binary, var plot, .. var sizes])
{
    await Console.Error.WriteLineAsync("usage: Praetor.ProxyBench [--transparent] EXECUTABLE PLOT.svg [PROXIES...]");
    return 2;
}

CultureInfo.DefaultThreadCurrentCulture = CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
var curves = new List<double[]>();
foreach (
    var size in sizes.Length > 0 ? sizes.Select(static it => int.Parse(it, CultureInfo.InvariantCulture)) : [500, 5000]
)
{
    await using var mesh = new SimulatedMesh(Path.GetFullPath(binary), size, isTransparent);
    curves.Add(await mesh.MeasureAsync());
}

await File.WriteAllTextAsync(plot, Plot.RenderSvg(curves));
return 0;
