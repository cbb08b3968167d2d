using Praetor.Foundation.Coordinates;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Coordinates;

/// <summary>A point in the space of round trip times.</summary>
[WireRecord]
[JsonRecord(GoType = "coordinate.Coordinate")]
public sealed partial record NetworkCoordinate
{
    /// <summary>Where every node begins, knowing nothing.</summary>
    public static readonly NetworkCoordinate Origin = new()
    {
        Vec = new double[VivaldiPlace.Dimensions],
        Error = VivaldiPlace.ErrorMax,
        Height = VivaldiPlace.HeightMin,
    };

    /// <summary>
    /// The node's position, in seconds. The distance between two positions estimates the round-trip time.
    /// </summary>
    public IReadOnlyList<double>? Vec { get; init; }

    /// <summary>The uncertainty of the position. A lower value means a better estimate.</summary>
    public double Error { get; init; }

    /// <summary>A correction that is added to every distance, in seconds.</summary>
    public double Adjustment { get; init; }

    /// <summary>The latency of the node's own network link, in seconds.</summary>
    public double Height { get; init; }

    /// <summary>The same as what distances are measured between.</summary>
    public VivaldiPlace ToPlace() =>
        new()
        {
            Vector = Vec ?? [],
            Error = Error,
            Adjustment = Adjustment,
            Height = Height,
        };
}
