using Praetor.Foundation.Coordinates;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Coordinates;

/// <summary>A Vivaldi coordinate. The distance between two coordinates estimates the round-trip time.</summary>
[WireRecord]
[JsonRecord(GoType = "coordinate.Coordinate")]
public sealed partial record NetworkCoordinate
{
    /// <summary>The initial coordinate of every node, with the maximum error.</summary>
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

    /// <summary>Converts the coordinate to the type that computes distances.</summary>
    public VivaldiPlace ToPlace() =>
        new()
        {
            Vector = Vec ?? [],
            Error = Error,
            Adjustment = Adjustment,
            Height = Height,
        };
}
